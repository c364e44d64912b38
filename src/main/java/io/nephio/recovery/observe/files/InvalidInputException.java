package io.nephio.recovery.observe.files;

import java.util.List;

/** Thrown if the input cannot be used. Has one line for people per problem. */
public final class InvalidInputException extends RuntimeException {
  public InvalidInputException(List<String> problems) {
    super(String.join("\n", problems));
  }
}
