package io.stackctl.cli.command;

/** When to color the output. */
public enum ColorChoice {
    AUTO,
    ALWAYS,
    NEVER
}
