package io.stackctl.cli;

import io.stackctl.cluster.CanarySize;
import io.stackctl.compose.GoDurations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.TypeConversionException;

/** Parses flag values the way Docker's CLI does. */
final class Converters {
    private Converters() {}

    static void registerWith(CommandLine commandLine) {
        commandLine.registerConverter(Boolean.class, Converters::flag);
        commandLine.registerConverter(boolean.class, Converters::flag);
        commandLine.registerConverter(Duration.class, Converters::duration);
        commandLine.registerConverter(CanarySize.class, Converters::canary);
        registerEnums(commandLine);
    }

    /** Replaces picocli's conversion of every enum, which refuses the lowercase names that help prints. */
    private static void registerEnums(CommandLine commandLine) {
        for (ArgSpec argument : commandLine.getCommandSpec().args()) {
            for (Class<?> type : argument.auxiliaryTypes()) {
                if (type.isEnum()) {
                    registerEnum(commandLine, type);
                }
            }
        }
        commandLine.getSubcommands().values().forEach(Converters::registerEnums);
    }

    private static <T> void registerEnum(CommandLine commandLine, Class<T> type) {
        commandLine.registerConverter(type, text -> choice(type, text));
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

    /** Ignores case, because scripts for version 1.0.0 had to write {@code notify add --type SLACK}. */
    private static <T> T choice(Class<T> type, String text) {
        var names = new ArrayList<String>();
        for (T constant : type.getEnumConstants()) {
            String name = ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
            if (name.equalsIgnoreCase(text)) {
                return constant;
            }
            names.add(name);
        }
        throw new TypeConversionException("must be one of " + String.join(", ", names));
    }
}
