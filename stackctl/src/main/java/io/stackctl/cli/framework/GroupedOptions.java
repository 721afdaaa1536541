package io.stackctl.cli.framework;

/** A command whose help lists its options by {@link OptionCategory}. Parsing is not affected. */
public interface GroupedOptions {}
