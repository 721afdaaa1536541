package io.stackctl.cli.framework;

/** How progress is shown on stderr. AUTO means TTY on a terminal and PLAIN otherwise. */
public enum ProgressChoice {
    AUTO,
    TTY,
    PLAIN,
    JSON,
    QUIET
}
