package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Source;
import io.stackctl.yaml.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads the env files that supply variables for interpolation: the files the user specified, or else {@code .env} next
 * to the first compose file. The process environment overrides all files, and a later file overrides an earlier one.
 */
public final class EnvironmentFiles {
    private static final String DEFAULT_FILE_NAME = ".env";

    /** Diagnostics for env files sort before diagnostics for compose files. */
    private static final int FIRST_ORDINAL = -1_000;

    private final Environment process;
    private final Files files;
    private final Diagnostics.Collector diagnostics = new Diagnostics.Collector();
    private final SortedMap<String, Environment.Variable> variables = new TreeMap<>();
    private final List<String> paths = new ArrayList<>();

    private EnvironmentFiles(Environment process, Files files) {
        this.process = process;
        this.files = files;
    }

    /**
     * The result of reading the env files.
     *
     * @param environment the variables of the process and the files combined
     * @param paths the absolute paths of the files that were read
     */
    public record Read(Environment environment, Diagnostics diagnostics, List<String> paths) {}

    /**
     * Reads the files.
     *
     * @param composeFiles as given on the command line
     * @param envFiles as given on the command line; they must exist
     */
    public static Read read(List<String> composeFiles, List<String> envFiles, Environment process, Files files) {
        EnvironmentFiles reader = new EnvironmentFiles(process, files);
        if (envFiles.isEmpty()) {
            reader.readDefault(composeFiles);
        } else {
            for (int i = 0; i < envFiles.size(); i++) {
                reader.readNamed(envFiles.get(i), FIRST_ORDINAL + i);
            }
        }
        reader.variables.putAll(process.variables());
        return new Read(
                new Environment(reader.variables), reader.diagnostics.toDiagnostics(), List.copyOf(reader.paths));
    }

    /** Returns the absolute path of {@code .env}. */
    static String defaultPath(List<String> composeFiles, Files files) {
        String directory = composeFiles.stream()
                .findFirst()
                .map(name -> name.split(",", -1)[0])
                .filter(name -> !name.equals(Files.STANDARD_INPUT))
                .map(name -> PathNames.parent(PathNames.resolve(files.workingDirectory(), name)))
                .orElse(files.workingDirectory());
        return PathNames.resolve(directory, DEFAULT_FILE_NAME);
    }

    private void readDefault(List<String> composeFiles) {
        String path = defaultPath(composeFiles, files);
        if (files.read(path) instanceof Files.Content.Found found) {
            Source source = add(DEFAULT_FILE_NAME, path, FIRST_ORDINAL, found);
            if (!variables.isEmpty()) {
                diagnostics.add(Diagnostic.at(
                                source.start(),
                                Code.DOT_ENV_READ,
                                "variables are read from `.env`, which docker ignores")
                        .withLabel("pass `--env-file .env` to make this explicit"));
            }
        }
    }

    private void readNamed(String name, int ordinal) {
        String path = PathNames.resolve(files.workingDirectory(), name);
        switch (files.read(path)) {
            case Files.Content.Found found -> {
                Source _ = add(name, path, ordinal, found);
            }
            case Files.Content.Failed(var reason) ->
                diagnostics.add(Diagnostic.withoutPosition(
                        Code.UNREADABLE_FILE, "cannot read env file `" + name + "`: " + reason));
        }
    }

    private Source add(String name, String path, int ordinal, Files.Content.Found content) {
        paths.add(path);
        DotEnv.Parsed parsed = DotEnv.parse(ordinal, name, content.bytes(), this::get);
        parsed.problems()
                .forEach(problem -> diagnostics.add(
                        Diagnostic.at(line(parsed.source(), problem.line()), problem.code(), problem.message())
                                .withLabel(problem.label())));
        parsed.lines()
                .forEach(line -> variables.put(
                        line.name(),
                        new Environment.Variable(
                                line.value(), name + ":" + line.lineNumber(), Optional.of(path), line.references())));
        return parsed.source();
    }

    private static Span line(Source source, int number) {
        int length = source.line(number).length();
        return Span.at(source, number, 1).part(0, length);
    }

    private Optional<String> get(String name) {
        return process.get(name)
                .or(() -> Optional.ofNullable(variables.get(name)).map(Environment.Variable::value));
    }
}
