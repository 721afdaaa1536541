package io.stackctl.cli.framework;

import picocli.CommandLine.Option;

/** The {@code --quiet} option, which prints only IDs. */
public final class QuietOption {
    @Option(
            names = {"-q", "--quiet"},
            description = "Only display IDs")
    public boolean quiet;
}
