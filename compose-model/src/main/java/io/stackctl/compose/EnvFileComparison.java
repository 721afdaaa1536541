package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Warns about each line of a short-form {@code env_file} that docker compose reads differently from docker stack. It
 * parses the file by the rules of both, so no kind of difference is missed. Messages never contain values.
 */
final class EnvFileComparison {
    private static final int MAX_WARNINGS_PER_FILE = 50;

    private final String path;
    private final Span span;
    private final Context context;

    EnvFileComparison(String path, Span span, Context context) {
        this.path = path;
        this.span = span;
        this.context = context;
    }

    static boolean composeAccepts(byte[] content, Function<String, Optional<String>> variables) {
        return DotEnv.parse(0, "", content, variables).problems().stream()
                .noneMatch(problem -> problem.code() == Code.INVALID_ENV_FILE);
    }

    /** {@code lines} is the file as docker stack reads it. */
    void warn(List<EnvFile.Line> lines, byte[] content, Function<String, Optional<String>> variables) {
        Map<Integer, String> compose = new HashMap<>();
        DotEnv.parse(0, path, content, variables).lines().forEach(line -> compose.put(line.lineNumber(), line.value()));
        lines.stream()
                .filter(line -> differs(line, Optional.ofNullable(compose.get(line.number()))))
                .limit(MAX_WARNINGS_PER_FILE)
                .forEach(this::warn);
    }

    /**
     * If Compose rejects the line, there is no value to compare, so the line counts as different only if its value is
     * quoted.
     */
    private static boolean differs(EnvFile.Line line, Optional<String> compose) {
        if (line.value().isEmpty()) {
            return compose.isPresent() && line.name().contains(":");
        }
        return compose.isPresent()
                ? !compose.equals(line.value())
                : isQuoted(line.value().get());
    }

    private void warn(EnvFile.Line line) {
        String location = path + ":" + line.number() + ": ";
        String value = line.value().orElse("");
        if (isQuoted(value)) {
            context.warn(
                    span,
                    Code.KEPT_QUOTES,
                    location + "the quotes become part of the value of `" + line.name() + "`",
                    "write `- path: ...` to have the quotes removed");
            return;
        }
        String name = line.name().split(":", 2)[0];
        context.warn(
                span,
                Code.ENV_FILE_DIFFERENCE,
                location + "docker compose reads a different value for `" + name + "`: " + reason(line.name(), value),
                "write `- path: ...` to read it as docker compose does, or also add `format: raw` to keep the "
                        + "literal value");
    }

    private static String reason(String name, String value) {
        if (name.contains(":")) {
            return "it ends the name at `:`";
        }
        if (value.stripLeading().startsWith("'") || value.stripLeading().startsWith("\"")) {
            return "it removes the quotes";
        }
        if (value.contains(" #")) {
            return "it ends the value at ` #`";
        }
        return value.contains("$") && value.equals(value.strip())
                ? "it expands `$`"
                : "it removes the spaces around the value";
    }

    private static boolean isQuoted(String value) {
        return value.length() > 1
                && (value.startsWith("'") || value.startsWith("\""))
                && value.charAt(0) == value.charAt(value.length() - 1);
    }
}
