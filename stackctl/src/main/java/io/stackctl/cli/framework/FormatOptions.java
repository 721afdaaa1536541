package io.stackctl.cli.framework;

import io.stackctl.cli.output.Output;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The output format options of list commands. */
public final class FormatOptions {
    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "Format output: table, 'table TEMPLATE', json (one object per line), raw (where supported), "
                    + "or a Go template")
    public String format = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json|yaml",
            description = "Print the result as a single document: table, json or yaml")
    @Nullable
    OutputChoice output;

    /** Whether the user chose a format. */
    public boolean isSpecified() {
        return output != null || !format.isEmpty();
    }

    public Output output() throws CommandException {
        var choice = Optional.ofNullable(output);
        if (choice.isPresent() && !format.isEmpty()) {
            throw CommandException.error("--format and -o cannot be used together");
        }
        return choice.map(FormatOptions::of).orElseGet(() -> Output.ofFormat(format));
    }

    private static Output of(OutputChoice choice) {
        return switch (choice) {
            case TABLE -> new Output.Table(Optional.empty());
            case JSON -> new Output.Json();
            case YAML -> new Output.Yaml();
        };
    }
}
