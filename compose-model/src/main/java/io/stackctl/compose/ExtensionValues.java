package io.stackctl.compose;

import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells the values of stackctl's {@code x-} keys from those that another tool may keep under a similar name. */
final class ExtensionValues {
    private static final Pattern CRON = Pattern.compile("@[a-z]++|[\\d*]\\S*+(?:\\s++\\S++){4}");

    private ExtensionValues() {}

    /** Whether the value has the form that this key of stackctl takes. It need not be valid in every detail. */
    static boolean isTypical(String key, Yaml value) {
        return switch (value) {
            case Yaml.Scalar scalar -> isTypicalScalar(key, scalar.value());
            case Yaml.Sequence list ->
                key.equals("x-pre-deploy") && list.items().stream().allMatch(Yaml.Scalar.class::isInstance);
            case Yaml.Mapping mapping -> hasMostly(mapping, subkeys(key));
        };
    }

    private static boolean isTypicalScalar(String key, ScalarValue value) {
        String text = value.print();
        return switch (key) {
            case "x-drain", "x-lease", "x-park", "x-progress-deadline" ->
                GoDurations.parse(text).isPresent();
            case "x-pre-deploy" -> value instanceof ScalarValue.Text && !text.isBlank();
            case "x-schedule" -> CRON.matcher(text).matches();
            case "x-docker-socket" -> List.of("cluster", "engine").contains(text);
            case "x-bind" -> List.of("upload", "sync", "data", "node").contains(text);
            case "x-owner" -> text.matches("\\d++(:\\d++)?");
            case "x-concurrent", "x-disposable" -> text.toLowerCase(Locale.ROOT).equals("true");
            default -> false;
        };
    }

    private static boolean hasMostly(Yaml.Mapping mapping, Collection<String> keys) {
        long known = mapping.entries().keySet().stream().filter(keys::contains).count();
        return !keys.isEmpty()
                && (mapping.entries().isEmpty() || 2 * known > mapping.entries().size());
    }

    private static Collection<String> subkeys(String key) {
        return key.equals("x-schedule")
                ? ScheduleExtension.KEYS
                : VersionedSchema.bundled()
                        .path("$defs")
                        .valueStream()
                        .flatMap(
                                place -> place.path("properties").path(key).path("properties").propertyNames().stream())
                        .toList();
    }
}
