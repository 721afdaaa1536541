package io.stackctl.cli.ci;

/** A location in a file. {@code file} is the name as the user specified it; lines and columns start at 1. */
public record SourceLocation(String file, int line, int column) {}
