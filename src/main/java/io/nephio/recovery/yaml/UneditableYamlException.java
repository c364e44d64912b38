package io.nephio.recovery.yaml;

/** The YAML has a form that is not edited. */
final class UneditableYamlException extends RuntimeException {
  UneditableYamlException(String why) {
    super(why, null, false, false);
  }
}
