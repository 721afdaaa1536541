package io.stackctl.cli.commands.service;

import io.stackctl.cli.flags.Flag;
import io.stackctl.cli.flags.FlagException;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.spec.ServiceSpec;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.IGetter;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;

/** Registers the service flags with picocli and collects their values. */
final class FlagValues {
    private final List<Flag> flags;
    private final Map<Flag, ValueHolder> holders = new HashMap<>();

    FlagValues(List<Flag> flags) {
        this.flags = flags;
    }

    /** Adds each flag as an option. If a global option has the same name, the service flag takes that name. */
    void addTo(CommandSpec command) {
        for (var flag : flags) {
            for (var name : flag.names()) {
                Optional.ofNullable(command.findOption(name)).ifPresent(other -> removeName(command, other, name));
            }
            command.addOption(option(flag));
        }
    }

    private static void removeName(CommandSpec command, OptionSpec option, String name) {
        var others = Arrays.stream(option.names())
                .filter(other -> !other.equals(name))
                .toArray(String[]::new);
        command.remove(option);
        command.addOption(option.toBuilder().names(others).build());
    }

    private OptionSpec option(Flag flag) {
        var option = OptionSpec.builder(flag.names().toArray(String[]::new))
                .description(flag.description().replace("%", "%%"))
                .paramLabel(flag.label());
        var holder = new ValueHolder();
        holders.put(flag, holder);
        option.getter(holder).setter(holder);
        return flag.kind() == Flag.Kind.SWITCH
                ? option.type(boolean.class).arity("0..1").fallbackValue("true").build()
                : option.type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .build();
    }

    /** Holds one flag's value. picocli reads it back to append the next occurrence. */
    private static final class ValueHolder implements IGetter, ISetter {
        private @Nullable Object value;

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
        public <T> @Nullable T get() {
            return (T) value;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <T> @Nullable T set(@Nullable T next) {
            var before = value;
            value = next;
            return (T) before;
        }

        List<String> values() {
            return switch (value) {
                case null -> List.of();
                case List<?> list -> list.stream().map(String::valueOf).toList();
                case Object single -> List.of(single.toString());
            };
        }
    }

    private List<String> values(Flag flag) {
        return Optional.ofNullable(holders.get(flag)).map(ValueHolder::values).orElse(List.of());
    }

    boolean has(String name) {
        return flags.stream()
                .anyMatch(flag -> flag.names().contains(name) && !values(flag).isEmpty());
    }

    boolean isEmpty() {
        return flags.stream().allMatch(flag -> values(flag).isEmpty());
    }

    ServiceSpec applyTo(ServiceSpec spec, Map<String, String> environment) throws CommandException {
        try {
            return ServiceFlags.applyAll(spec, flags, this::values, environment);
        } catch (FlagException invalid) {
            throw CommandException.error(String.valueOf(invalid.getMessage()));
        }
    }
}
