package io.stackctl.cli.framework;

/** A command whose options end at its first argument, because the remaining words are a command line for a container. */
public interface TakesContainerCommand {}
