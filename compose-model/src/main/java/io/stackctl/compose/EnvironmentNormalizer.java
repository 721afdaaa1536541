package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Normalizes {@code environment} to a mapping. Variables from {@code env_file} come first, then the service's own, and
 * later definitions win. A variable with no value takes its value from the CLI's environment, if it is set there.
 */
final class EnvironmentNormalizer {
    private EnvironmentNormalizer() {}

    /** Accepts {@code k: v} or a list of {@code k=v}. A key without a value maps to null. */
    static Optional<Yaml> toMapping(Yaml value, Context context) {
        SequencedMap<String, Yaml.Entry> variables = new LinkedHashMap<>();
        switch (value) {
            case Yaml.Mapping mapping ->
                mapping.entries()
                        .values()
                        .forEach(entry -> put(
                                variables,
                                entry.key().name(),
                                Normalizers.scalarText(entry.value()),
                                entry.key(),
                                entry.value()));
            case Yaml.Sequence sequence ->
                sequence.items().forEach(item -> {
                    String text = Normalizers.textOrEmpty(item);
                    int separator = text.indexOf('=');
                    String name = separator < 0 ? text : text.substring(0, separator);
                    Optional<String> assigned =
                            separator < 0 ? Optional.empty() : Optional.of(text.substring(separator + 1));
                    put(variables, name, assigned, new Yaml.Key(name, item.span()), item);
                });
            case Yaml.Scalar _ -> {} // already rejected by the schema
        }
        return variables.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Mapping(variables, value.span()));
    }

    /**
     * Normalizes a list of env files. Each is a path, or a mapping of {@code path}, {@code required} and {@code
     * format}.
     */
    static Optional<Yaml> files(Yaml value, Context context) {
        if (!(value instanceof Yaml.Sequence sequence)) {
            return Normalizers.texts(value, context);
        }
        List<Yaml> files = new ArrayList<>();
        for (Yaml item : sequence.items()) {
            if (item instanceof Yaml.Mapping) {
                files.add(item);
            } else {
                Normalizers.scalarText(item).ifPresent(text -> files.add(Yaml.Scalar.text(text, item.span())));
            }
        }
        return files.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(files, value.span()));
    }

    /** Returns the service with its env files merged into its environment. */
    static Yaml.Mapping resolve(Yaml.Mapping service, Function<Span, Context> contextAt) {
        SequencedMap<String, Yaml.Entry> variables = new LinkedHashMap<>();
        ValueReader reader = ValueReader.of(service);
        for (Yaml path : reader.items("env_file")) {
            Context context = contextAt.apply(path.span());
            readFile(path, "env", name -> variable(name, reader, variables, context), context)
                    .forEach(entry -> variables.put(entry.key().name(), entry));
        }
        reader.mappingAt("environment")
                .ifPresent(declared -> declared.entries()
                        .forEach(entry -> variables.put(entry.key().name(), entry)));
        if (variables.isEmpty()) {
            return service;
        }
        variables.replaceAll((name, entry) -> new Yaml.Entry(
                entry.key(),
                withInheritedValue(
                        name, entry.value(), contextAt.apply(entry.value().span()))));
        return service.with("environment", new Yaml.Mapping(variables, reader.valueSpan("environment")));
    }

    /**
     * Looks up a variable for an env file: first in the CLI's environment, then in the service's, then in earlier
     * files.
     */
    private static Optional<String> variable(
            String name, ValueReader service, SequencedMap<String, Yaml.Entry> earlier, Context context) {
        return context.environment()
                .get(name)
                .or(() -> service.section("environment").text(name))
                .or(() ->
                        Optional.ofNullable(earlier.get(name)).flatMap(entry -> Normalizers.scalarText(entry.value())));
    }

    /**
     * A name without a value inherits the variable of that name, from the process environment or {@code .env}. An empty
     * value stays empty. Only docker stack fills it from the process environment, which can leak a secret of the shell.
     */
    private static Yaml withInheritedValue(String name, Yaml value, Context context) {
        Optional<String> written = Normalizers.scalarText(value);
        if (written.isEmpty()) {
            return withText(value, context.environment().get(name));
        }
        Optional<String> ofShell = context.environment()
                .getFromProcess(name)
                .filter(text -> written.get().isEmpty() && !text.isEmpty());
        if (context.dialect() == ComposeDialect.DOCKER_STACK) {
            return withText(value, ofShell);
        }
        if (ofShell.isPresent() && context.dialect() != ComposeDialect.PROJECT) {
            context.warn(
                    value.span(),
                    Code.EMPTY_VALUE_FILLED,
                    "`" + name + "` stays empty, although docker stack would fill it from the shell's environment",
                    "to inherit the value, write `" + name + "` without one");
        }
        return value;
    }

    private static Yaml withText(Yaml value, Optional<String> text) {
        return text.<Yaml>map(found -> Yaml.Scalar.text(found, value.span())).orElse(value);
    }

    /** Fills in variables without a value from the environment, and drops those that are not set there. */
    static Yaml.Mapping withInheritedValues(Yaml.Mapping variables, Context context) {
        List<Yaml.Entry> entries = new ArrayList<>();
        variables
                .entries()
                .forEach((name, entry) -> Normalizers.scalarText(entry.value())
                        .or(() -> context.environment().get(name))
                        .ifPresent(value -> entries.add(new Yaml.Entry(
                                entry.key(),
                                Yaml.Scalar.text(value, entry.value().span())))));
        return Yaml.Mapping.of(entries, variables.span());
    }

    /**
     * Reads the variables of an env or label file. {@code kind}, such as {@code env}, describes the file in messages.
     */
    static List<Yaml.Entry> readFile(
            Yaml origin, String kind, Function<String, Optional<String>> variables, Context context) {
        Optional<ValueReader> longForm = ValueReader.asMapping(origin).map(ValueReader::of);
        String written = longForm.flatMap(file -> file.text("path")).orElseGet(() -> Normalizers.textOrEmpty(origin));
        boolean required =
                longForm.flatMap(file -> file.optionalFlag("required")).orElse(true);
        boolean dotEnvSyntax = longForm.filter(file -> !file.has("format")).isPresent();
        String path = context.absolute(written);
        return switch (context.files().read(path)) {
            case Files.Content.Failed _ when !required -> List.of();
            case Files.Content.Found found when dotEnvSyntax -> parseDotEnv(found, path, origin, variables, context);
            case Files.Content.Failed(var reason) -> {
                context.reject(
                        origin.span(), Code.UNREADABLE_FILE, "cannot read " + kind + " file `" + path + "`", reason);
                yield List.of();
            }
            case Files.Content.Found found ->
                switch (EnvFile.parse(found.bytes())) {
                    case EnvFile.Invalid(var line, var reason) -> {
                        boolean validInLongForm = longForm.isEmpty()
                                && context.dialect() != ComposeDialect.DOCKER_STACK
                                && EnvFileComparison.composeAccepts(found.bytes(), variables);
                        context.reject(
                                origin.span(),
                                Code.INVALID_ENV_FILE,
                                path + ":" + line + ": " + reason,
                                validInLongForm
                                        ? "write `- path: " + written + "` to read the file as docker compose does"
                                        : "fix this line of the file");
                        yield List.of();
                    }
                    case EnvFile.Parsed(var lines) -> {
                        if (longForm.isEmpty() && context.dialect() != ComposeDialect.DOCKER_STACK) {
                            new EnvFileComparison(path, origin.span(), context).warn(lines, found.bytes(), variables);
                        }
                        yield entries(lines, origin, context);
                    }
                };
        };
    }

    /** Parses with {@code .env} syntax, which the long form uses unless it specifies {@code format: raw}. */
    private static List<Yaml.Entry> parseDotEnv(
            Files.Content.Found found,
            String path,
            Yaml origin,
            Function<String, Optional<String>> variables,
            Context context) {
        DotEnv.Parsed parsed = DotEnv.parse(0, path, found.bytes(), variables);
        parsed.problems()
                .forEach(problem -> context.diagnostics()
                        .add(Diagnostic.at(
                                        origin.span(),
                                        problem.code(),
                                        path + ":" + problem.line() + ": " + problem.message())
                                .withLabel(problem.label())));
        return parsed.lines().stream()
                .map(line -> new Yaml.Entry(
                        new Yaml.Key(line.name(), origin.span()), Yaml.Scalar.text(line.value(), origin.span())))
                .toList();
    }

    /**
     * Converts an env file's lines to entries. A name without a value is dropped if it is not set in the CLI's
     * environment, whereas the {@code environment} key keeps such a name.
     */
    private static List<Yaml.Entry> entries(List<EnvFile.Line> lines, Yaml origin, Context context) {
        List<Yaml.Entry> entries = new ArrayList<>();
        for (EnvFile.Line line : lines) {
            line.value()
                    .or(() -> context.environment().get(line.name()))
                    .ifPresent(value -> entries.add(new Yaml.Entry(
                            new Yaml.Key(line.name(), origin.span()), Yaml.Scalar.text(value, origin.span()))));
        }
        return entries;
    }

    private static void put(
            SequencedMap<String, Yaml.Entry> variables,
            String name,
            Optional<String> value,
            Yaml.Key key,
            Yaml origin) {
        Yaml scalar = value.<Yaml>map(text -> Yaml.Scalar.text(text, origin.span()))
                .orElseGet(() -> new Yaml.Scalar(new ScalarValue.Null(), origin.span(), Optional.empty()));
        variables.put(name, new Yaml.Entry(key, scalar));
    }
}
