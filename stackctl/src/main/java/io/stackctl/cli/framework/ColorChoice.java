package io.stackctl.cli.framework;

/** When to color the output. */
public enum ColorChoice {
    AUTO,
    ALWAYS,
    NEVER
}
