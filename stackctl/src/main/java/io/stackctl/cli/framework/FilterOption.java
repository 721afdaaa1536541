package io.stackctl.cli.framework;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --filter} option of list commands. */
public final class FilterOption {
    @Option(
            names = {"-f", "--filter"},
            paramLabel = "NAME=VALUE",
            description = "Filter output based on conditions provided")
    public List<String> flags = new ArrayList<>();
}
