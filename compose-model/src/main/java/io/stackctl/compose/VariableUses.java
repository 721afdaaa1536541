package io.stackctl.compose;

import io.stackctl.cluster.DeployInput.Kind;
import io.stackctl.compose.InputTrace.Use;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the variables that a value reads, and the env files that supply them. */
final class VariableUses {
    private VariableUses() {}

    /** {@code value} is as written, before interpolation. */
    static List<Use> in(Yaml value, Context context) {
        var names = new ArrayList<String>();
        var withoutDefault = new HashSet<String>();
        var pending = new ArrayDeque<>(List.of(value));
        while (!pending.isEmpty()) {
            switch (pending.remove()) {
                case Yaml.Mapping mapping -> mapping.entries().values().forEach(entry -> pending.add(entry.value()));
                case Yaml.Sequence sequence -> pending.addAll(sequence.items());
                case Yaml.Scalar scalar -> {
                    if (scalar.value() instanceof ScalarValue.Text(var text) && Template.hasVariables(text)) {
                        var _ = Template.interpolate(text, name -> lookUp(name, names, context), context.dialect());
                        withoutDefault.addAll(withoutDefault(text, context));
                    }
                }
            }
        }
        Set<String> referenced = new HashSet<>(names);
        return of(names, context).stream()
                .map(use -> use.supplied() || !referenced.contains(use.name())
                        ? use
                        : new Use(
                                use.kind(),
                                use.name(),
                                false,
                                withoutDefault.contains(use.name())
                                        ? InputTrace.Fallback.NONE
                                        : InputTrace.Fallback.DEFAULT))
                .toList();
    }

    /** The empty or unset variables for which the text has no default. */
    private static List<String> withoutDefault(String text, Context context) {
        return switch (Template.interpolate(
                text, name -> context.environment().get(name).filter(value -> !value.isEmpty()), context.dialect())) {
            case Template.Interpolated result ->
                result.uses().stream()
                        .filter(Template.Use::isUnsetWithoutDefault)
                        .map(Template.Use::name)
                        .toList();
            case Template.Missing missing -> List.of(missing.name());
            case Template.Malformed _ -> List.of();
        };
    }

    private static Optional<String> lookUp(String name, List<String> names, Context context) {
        names.add(name);
        return context.environment().get(name);
    }

    /** Includes the variables from which an env file composed these. */
    static List<Use> of(List<String> names, Context context) {
        var uses = new ArrayList<Use>();
        var seen = new HashSet<String>();
        var pending = new ArrayDeque<>(names);
        while (!pending.isEmpty()) {
            String name = pending.remove();
            if (seen.add(name)) {
                Optional<Environment.Variable> variable = context.environment().variable(name);
                uses.add(new Use(Kind.VARIABLE, name, hasText(variable.map(Environment.Variable::value))));
                variable.flatMap(Environment.Variable::file)
                        .ifPresent(path -> uses.add(new Use(Kind.ENV_FILE, path, true)));
                variable.ifPresent(found -> pending.addAll(found.references()));
            }
        }
        return uses;
    }

    /** Returns the uses of each entry of a service's env file, by the entry's name. */
    static Map<String, List<Use>> inEnvFile(byte[] content, boolean dotEnvSyntax, Context context) {
        var entries = new LinkedHashMap<String, List<Use>>();
        if (dotEnvSyntax) {
            for (DotEnv.Line line :
                    DotEnv.parse(0, "", content, context.environment()::get).lines()) {
                var uses = new ArrayList<Use>();
                uses.add(new Use(Kind.VARIABLE, line.name(), !line.value().isEmpty()));
                for (String name : line.references()) {
                    boolean fromFile = context.environment().get(name).isEmpty() && entries.containsKey(name);
                    uses.addAll(fromFile ? entries.getOrDefault(name, List.of()) : of(List.of(name), context));
                }
                entries.put(line.name(), uses.stream().distinct().toList());
            }
        }
        if (EnvFile.parse(content) instanceof EnvFile.Parsed(var lines)) {
            for (EnvFile.Line line : lines) {
                if (line.value().isEmpty()) {
                    entries.putIfAbsent(line.name(), of(List.of(line.name()), context));
                } else if (!dotEnvSyntax) {
                    entries.put(line.name(), List.of(new Use(Kind.VARIABLE, line.name(), hasText(line.value()))));
                }
            }
        }
        return entries;
    }

    /** Returns what an entry without a value takes from the environment, or what an empty one leaves unused. */
    static List<Use> inherited(String name, Optional<String> written, Context context) {
        if (written.isEmpty()) {
            return of(List.of(name), context);
        }
        return written.get().isEmpty() && hasText(context.environment().getFromProcess(name))
                ? List.of(new Use(Kind.SHELL_VALUE, name, false))
                : List.of();
    }

    private static boolean hasText(Optional<String> value) {
        return !value.orElse("").isEmpty();
    }
}
