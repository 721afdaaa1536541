package io.stackctl.compose;

import io.stackctl.option.NumberOption;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts interpolated strings to numbers or booleans where the key requires it. The rule list is Docker's; {@link
 * ComposeDialect#STACKCTL} also converts every other field whose schema allows a number or boolean but not a string.
 */
final class Conversions {
    private static final List<Rule> RULES = withNumberOptions(
            new Rule("services.*.configs.*.mode", Kind.WHOLE),
            new Rule("services.*.secrets.*.mode", Kind.WHOLE),
            new Rule("services.*.healthcheck.retries", Kind.WHOLE),
            new Rule("services.*.healthcheck.disable", Kind.BOOLEAN),
            new Rule("services.*.deploy.replicas", Kind.WHOLE),
            new Rule("services.*.deploy.update_config.parallelism", Kind.WHOLE),
            new Rule("services.*.deploy.update_config.max_failure_ratio", Kind.REAL),
            new Rule("services.*.deploy.rollback_config.parallelism", Kind.WHOLE),
            new Rule("services.*.deploy.rollback_config.max_failure_ratio", Kind.REAL),
            new Rule("services.*.deploy.restart_policy.max_attempts", Kind.WHOLE),
            new Rule("services.*.deploy.placement.max_replicas_per_node", Kind.WHOLE),
            new Rule("services.*.ports.*.target", Kind.WHOLE),
            new Rule("services.*.ports.*.published", Kind.WHOLE),
            new Rule("services.*.ulimits.*", Kind.WHOLE),
            new Rule("services.*.ulimits.*.hard", Kind.WHOLE),
            new Rule("services.*.ulimits.*.soft", Kind.WHOLE),
            new Rule("services.*.privileged", Kind.BOOLEAN),
            new Rule("services.*.read_only", Kind.BOOLEAN),
            new Rule("services.*.stdin_open", Kind.BOOLEAN),
            new Rule("services.*.tty", Kind.BOOLEAN),
            new Rule("services.*.volumes.*.read_only", Kind.BOOLEAN),
            new Rule("services.*.volumes.*.volume.nocopy", Kind.BOOLEAN),
            new Rule("networks.*.external", Kind.BOOLEAN),
            new Rule("networks.*.internal", Kind.BOOLEAN),
            new Rule("networks.*.attachable", Kind.BOOLEAN),
            new Rule("volumes.*.external", Kind.BOOLEAN),
            new Rule("secrets.*.external", Kind.BOOLEAN),
            new Rule("configs.*.external", Kind.BOOLEAN));

    private Conversions() {}

    private static List<Rule> withNumberOptions(Rule... rules) {
        return Stream.concat(
                        Stream.of(rules),
                        Stream.of(NumberOption.values())
                                .map(option -> new Rule("services.*." + option.key(), Kind.WHOLE)))
                .toList();
    }

    sealed interface Result {}

    record Converted(Yaml.Scalar scalar) implements Result {}

    /**
     * The string cannot be converted to the required type.
     *
     * @param expected a description of the type, such as {@code an integer}
     */
    record TypeMismatch(String expected) implements Result {}

    private enum Kind {
        WHOLE("an integer"),
        REAL("a number"),
        BOOLEAN("true or false");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    private record Rule(List<String> pattern, Kind kind) {
        Rule(String pattern, Kind kind) {
            this(List.of(pattern.split("\\.", -1)), kind);
        }

        boolean matches(List<String> path) {
            if (path.size() != pattern.size()) {
                return false;
            }
            for (int i = 0; i < path.size(); i++) {
                if (!pattern.get(i).equals("*") && !pattern.get(i).equals(path.get(i))) {
                    return false;
                }
            }
            return true;
        }
    }

    private static final int MAX_RULE_DEPTH = 6;

    private static final int MAX_NUMBER_LENGTH = 24;

    static Result convert(YamlPath path, Yaml.Scalar scalar, ComposeDialect dialect) {
        // A project skips the rules of docker stack, which would read a file mode as decimal and reject an empty
        // published port.
        Optional<Kind> kind = dockerKind(path)
                .filter(_ -> dialect != ComposeDialect.PROJECT)
                .or(() -> dialect != ComposeDialect.DOCKER_STACK ? schemaKind(path) : Optional.empty());
        if (kind.isEmpty()) {
            return new Converted(scalar);
        }
        return value(kind.get(), scalar.value().print())
                .<Result>map(value -> new Converted(scalar.with(value)))
                .orElseGet(() -> new TypeMismatch(kind.get().text));
    }

    /** Whether the text could be converted to a number or a boolean, if its key requires one. */
    static boolean mayConvert(String text) {
        return text.length() <= MAX_NUMBER_LENGTH
                && (value(Kind.REAL, text).isPresent()
                        || value(Kind.BOOLEAN, text).isPresent());
    }

    private static Optional<Kind> dockerKind(YamlPath path) {
        if (path.length() > MAX_RULE_DEPTH) {
            return Optional.empty();
        }
        List<String> steps = path.steps();
        return RULES.stream()
                .filter(rule -> rule.matches(steps))
                .map(Rule::kind)
                .findFirst();
    }

    private static Optional<Kind> schemaKind(YamlPath path) {
        List<String> types = SchemaTypes.allowedAt(path);
        if (types.contains("string")) {
            return Optional.empty();
        }
        if (types.contains("boolean")) {
            return Optional.of(Kind.BOOLEAN);
        }
        if (types.contains("integer")) {
            return Optional.of(Kind.WHOLE);
        }
        return types.contains("number") ? Optional.of(Kind.REAL) : Optional.empty();
    }

    private static Optional<ScalarValue> value(Kind kind, String text) {
        return switch (kind) {
            case WHOLE ->
                text.matches("[-+]?[0-9]{1,18}")
                        ? Optional.of(new ScalarValue.Int(new BigInteger(text)))
                        : Optional.empty();
            case REAL ->
                text.matches("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][-+]?[0-9]+)?")
                        ? Optional.of(new ScalarValue.Real(Double.parseDouble(text)))
                        : Optional.empty();
            case BOOLEAN -> bool(text.toLowerCase(Locale.ROOT));
        };
    }

    private static Optional<ScalarValue> bool(String text) {
        return switch (text) {
            case "true", "y", "yes", "on" -> Optional.of(new ScalarValue.Bool(true));
            case "false", "n", "no", "off" -> Optional.of(new ScalarValue.Bool(false));
            default -> Optional.empty();
        };
    }
}
