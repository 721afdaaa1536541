package io.stackctl.cli.command;

/** When to color the output. */
public enum ColourChoice {
    AUTO,
    ALWAYS,
    NEVER
}
