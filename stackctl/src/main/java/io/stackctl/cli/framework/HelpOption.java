package io.stackctl.cli.framework;

import picocli.CommandLine.Option;

/** The {@code --help} option of every command. */
public final class HelpOption {
    @Option(names = "--help", usageHelp = true, description = "Show this help")
    boolean requested;
}
