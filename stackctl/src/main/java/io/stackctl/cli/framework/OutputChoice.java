package io.stackctl.cli.framework;

/** The values of {@code -o}. */
public enum OutputChoice {
    TABLE,
    JSON,
    YAML
}
