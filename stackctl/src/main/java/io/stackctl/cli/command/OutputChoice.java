package io.stackctl.cli.command;

/** The values of {@code -o}. */
public enum OutputChoice {
    TABLE,
    JSON,
    YAML
}
