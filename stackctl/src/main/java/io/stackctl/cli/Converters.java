package io.stackctl.cli;

import io.stackctl.cli.commands.stack.DiffCommand;
import io.stackctl.cli.commands.system.InspectCommand;
import io.stackctl.cli.completion.CompletionCommand;
import io.stackctl.cli.framework.ColorChoice;
import io.stackctl.cli.framework.OutputChoice;
import io.stackctl.cli.framework.ProgressChoice;
import io.stackctl.cli.usage.TopCommand;
import io.stackctl.cluster.CanarySize;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.TrustRule;
import io.stackctl.compose.GoDurations;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Parses flag values the way Docker's CLI does. */
final class Converters {
    private Converters() {}

    static void registerWith(CommandLine commandLine) {
        commandLine.registerConverter(Boolean.class, Converters::flag);
        commandLine.registerConverter(boolean.class, Converters::flag);
        commandLine.registerConverter(Duration.class, Converters::duration);
        commandLine.registerConverter(ColorChoice.class, text -> choice(ColorChoice.class, text));
        commandLine.registerConverter(ProgressChoice.class, text -> choice(ProgressChoice.class, text));
        commandLine.registerConverter(DiffCommand.PlanFormat.class, text -> choice(DiffCommand.PlanFormat.class, text));
        commandLine.registerConverter(
                StackRevision.OnFailure.class, text -> choice(StackRevision.OnFailure.class, text));
        commandLine.registerConverter(TrustRule.Provider.class, text -> choice(TrustRule.Provider.class, text));
        commandLine.registerConverter(CanarySize.class, Converters::canary);
        commandLine.registerConverter(Node.Availability.class, text -> choice(Node.Availability.class, text));
        commandLine.registerConverter(Node.Role.class, text -> choice(Node.Role.class, text));
        commandLine.registerConverter(OutputChoice.class, text -> choice(OutputChoice.class, text));
        commandLine.registerConverter(
                CompletionCommand.Shell.class, text -> choice(CompletionCommand.Shell.class, text));
        commandLine.registerConverter(TopCommand.Grouping.class, text -> choice(TopCommand.Grouping.class, text));
        commandLine.registerConverter(InspectCommand.Type.class, text -> choice(InspectCommand.Type.class, text));
    }

    private static boolean flag(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> true;
            case "0", "f", "F", "false", "FALSE", "False" -> false;
            default -> throw new TypeConversionException("strconv.ParseBool: parsing \"" + text + "\": invalid syntax");
        };
    }

    private static Duration duration(String text) {
        return GoDurations.parse(text)
                .filter(duration -> !duration.isNegative())
                .orElseThrow(() -> new TypeConversionException(
                        "time: invalid duration \"" + text + "\", expected a value such as 90s or 10m"));
    }

    private static CanarySize canary(String text) {
        return CanarySize.parse(text)
                .orElseThrow(() -> new TypeConversionException(
                        "expected a number of tasks, such as 1, or a percentage, such as 10%, not \"" + text + "\""));
    }

    private static <T extends Enum<T>> T choice(Class<T> type, String text) {
        var names = new java.util.ArrayList<String>();
        for (T constant : type.getEnumConstants()) {
            String name = constant.name().toLowerCase(Locale.ROOT);
            if (name.equals(text)) {
                return constant;
            }
            names.add(name);
        }
        throw new TypeConversionException("must be one of " + String.join(", ", names));
    }
}
