package io.stackctl.wire.engine;

import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.inspect.SpecDetails;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.SubmittedForm;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Makes inspect return a service spec as its client sent it, because Ansible and Terraform compare what they sent with
 * what inspect returns.
 *
 * <p>Only the differences from the normalized spec are stored. Each is a JSON array: a digest of the normalized value,
 * then the value that was sent, if any. A difference applies only while the digest matches, so later changes that do
 * not come through the Engine API are never hidden.
 */
public final class SubmittedJson {
    private static final int DIGEST_LENGTH = 16;
    private static final String PRIVILEGES = "/TaskTemplate/ContainerSpec/Privileges";

    /**
     * The paths that are always returned in normalized form. Docker also normalizes the mode, and the deprecated
     * top-level networks are returned in the task template.
     */
    private static final Set<String> ALWAYS_NORMALIZED_PATHS = Set.of("/Mode", "/Networks");

    /** The fields that Docker returns even when they are zero, as {@code parent.field}. */
    private static final Set<String> FIELDS_RETURNED_WHEN_ZERO =
            Set.of("RestartPolicy.Window", "Ulimits.Soft", "Ulimits.Hard", "File.Mode", "Privileges.NoNewPrivileges");

    /** The scalar fields for which Docker fills in no default. It fills in no default for objects either. */
    private static final Set<String> OPTIONAL_SCALARS = Set.of("StopGracePeriod", "Delay", "Monitor");

    /** The objects that Docker does not add even if the inspect request sets {@code insertDefaults}. */
    private static final Set<String> NEVER_INSERTED = Set.of("Limits", "Reservations", "EndpointSpec");

    private static final Set<String> DICTIONARIES = Set.of("Labels", "Options", "DriverOpts");

    private SubmittedJson() {}

    /** Returns how {@code request}, which was read as {@code spec}, differs from the normalized JSON of that spec. */
    public static SubmittedForm toSubmittedForm(RequestObject request, ServiceSpec spec, KnownObjects known) {
        var differences = new TreeMap<String, String>();
        // This placeholder marks the spec as submitted through the Engine API even if it has no differences. The client
        // then sent the default values explicitly, so inspect must return them.
        differences.put("", "[]");
        compare(
                "",
                withDockerDefaults("", request.acceptedFields(), known),
                SpecDetails.json(spec, known, DefaultValues.SHOWN),
                differences);
        return new SubmittedForm(differences);
    }

    /** Renders a spec as it was sent, or normalized if it did not come through the Engine API. */
    public static Value.Struct of(ServiceSpec spec, KnownObjects known, DefaultValues defaults) {
        var differences = spec.submitted().differences();
        return differences.isEmpty()
                ? SpecDetails.json(spec, known, defaults)
                : applyDifferences("", SpecDetails.json(spec, known, DefaultValues.SHOWN), differences, defaults);
    }

    /** Whether the request set {@code NoNewPrivileges}, which the spec stores among its security options. */
    static boolean setsNoNewPrivileges(SubmittedForm form) {
        var difference = form.differences().get(PRIVILEGES);
        return difference != null
                && JsonMapper.shared()
                        .readTree(difference)
                        .at("/1/NoNewPrivileges")
                        .asBoolean(false);
    }

    /** Omits and adds the fields that Docker omits and adds when it stores a spec. */
    private static Value.Struct withDockerDefaults(String name, Value.Struct sent, KnownObjects known) {
        var fields = new LinkedHashMap<String, Value>();
        sent.fields().forEach((field, value) -> {
            if (value instanceof Value.Struct object) {
                fields.put(field, withDockerDefaults(field, object, known));
            } else if (value instanceof Value.Items(var items) && !items.isEmpty()) {
                fields.put(
                        field,
                        new Value.Items(items.stream()
                                .map(item -> item instanceof Value.Struct object
                                        ? withDockerDefaults(field, object, known)
                                        : item)
                                .toList()));
            } else if (value.truth() || FIELDS_RETURNED_WHEN_ZERO.contains(name + "." + field)) {
                fields.put(field, value);
            }
        });
        switch (name) {
            case "Ports" -> {
                fields.putIfAbsent("Protocol", Value.of(Defaults.PROTOCOL.text()));
                fields.putIfAbsent("PublishMode", Value.of(SpecDetails.word(Defaults.PUBLISH_MODE)));
            }
            case "File" -> {
                fields.putIfAbsent("UID", Value.of(Defaults.FILE_OWNER));
                fields.putIfAbsent("GID", Value.of(Defaults.FILE_OWNER));
                fields.putIfAbsent("Mode", Value.of(Defaults.FILE_MODE));
            }
            case "Privileges" -> {
                fields.putIfAbsent("CredentialSpec", Value.nothing());
                fields.putIfAbsent("SELinuxContext", Value.nothing());
            }
            case "Mounts" ->
                fields.putIfAbsent(
                        "Type",
                        Value.of(MountReader.defaultType(
                                fields.getOrDefault("Source", Value.of("")).text())));
            case "Networks" ->
                fields.computeIfPresent(
                        "Target",
                        (_, target) -> known.network(target.text())
                                .map(network -> Value.of(network.id().value()))
                                .orElse(target));
            default -> {}
        }
        return new Value.Struct(fields);
    }

    private static void compare(
            String parent, Value.Struct sent, Value.Struct normalized, Map<String, String> differences) {
        normalized.fields().forEach((name, value) -> {
            boolean optional = value instanceof Value.Struct || (OPTIONAL_SCALARS.contains(name) && value.truth());
            if (optional
                    && !sent.fields().containsKey(name)
                    && !ALWAYS_NORMALIZED_PATHS.contains(parent + "/" + name)) {
                differences.put(parent + "/" + name, Json.compact(Value.of(List.of(digest(value)))));
            }
        });
        sent.fields().forEach((name, value) -> {
            var path = parent + "/" + name;
            var stored = normalized.fields().get(name);
            if (value.equals(stored) || ALWAYS_NORMALIZED_PATHS.contains(path)) {
                return;
            }
            if (value instanceof Value.Struct object && stored instanceof Value.Struct other) {
                compare(path, object, other, differences);
                return;
            }
            var valueToStore = value instanceof Value.Items(var items) && stored instanceof Value.Items(var others)
                    ? replaceWithIndexes(items, others)
                    : value;
            differences.put(path, Json.compact(new Value.Items(List.of(Value.of(digest(stored)), valueToStore))));
        });
    }

    /**
     * Replaces each item that the normalized list also has with its index there. A reordered environment is then not
     * stored twice, and a variable that is removed later leaves no copy behind.
     */
    private static Value replaceWithIndexes(List<Value> sent, List<Value> normalized) {
        var indexes = new HashMap<String, Value>();
        for (int i = 0; i < normalized.size(); i++) {
            indexes.put(lookupKey(normalized.get(i)), Value.of(i));
            if (normalized.get(i) instanceof Value.Struct(var fields, var _) && fields.containsKey("HostIP")) {
                // Docker's clients do not know HostIP, and a port that is sent without it keeps its stored HostIP, so
                // also match the port without this field.
                var port = new LinkedHashMap<>(fields);
                port.remove("HostIP");
                indexes.putIfAbsent(lookupKey(new Value.Struct(port)), Value.of(i));
            }
        }
        return new Value.Items(sent.stream()
                .map(item -> indexes.getOrDefault(lookupKey(item), item))
                .toList());
    }

    /** A client can choose items whose hashes collide. A hash map then stays fast only if its keys are comparable. */
    private static String lookupKey(Value item) {
        return Json.compact(withSortedFields(item));
    }

    private static Value withSortedFields(Value value) {
        return switch (value) {
            case Value.Struct(var fields, var _) -> {
                var sorted = new TreeMap<String, Value>();
                fields.forEach((name, field) -> sorted.put(name, withSortedFields(field)));
                yield new Value.Struct(sorted);
            }
            case Value.Dictionary(var entries) -> new Value.Dictionary(new TreeMap<>(entries));
            default -> value;
        };
    }

    private static Value.Struct applyDifferences(
            String parent, Value.Struct normalized, SortedMap<String, String> differences, DefaultValues defaults) {
        // The character after '/' is '0', so this is everything below the parent.
        var nested = differences.subMap(parent + "/", parent + "0");
        if (nested.isEmpty()) {
            return normalized;
        }
        var fields = new LinkedHashMap<>(normalized.fields());
        fields.replaceAll((name, value) -> value instanceof Value.Struct object
                ? applyDifferences(parent + "/" + name, object, differences, defaults)
                : value);
        nested.forEach((path, text) -> {
            var name = path.substring(parent.length() + 1);
            var stored = normalized.fields().get(name);
            if (name.contains("/")) {
                return;
            }
            var difference = JsonMapper.shared().readTree(text);
            if (!difference.path(0).asString("").equals(digest(stored))) {
                return;
            }
            if (difference.has(1)) {
                fields.put(
                        name,
                        value(name, difference.path(1), stored instanceof Value.Items(var items) ? items : List.of()));
            } else if (defaults == DefaultValues.LEFT_OUT || NEVER_INSERTED.contains(name)) {
                fields.remove(name);
            } else if (name.equals("Resources")) {
                fields.put(name, new Value.Struct(new LinkedHashMap<>()));
            }
        });
        return new Value.Struct(fields);
    }

    /** Decodes a stored difference. The numbers in a list are indexes into {@code normalized}. */
    private static Value value(String name, JsonNode json, List<Value> normalized) {
        if (json.isArray()) {
            return new Value.Items(json.valueStream()
                    .map(item -> item.isInt() ? normalized.get(item.intValue()) : value("", item, List.of()))
                    .toList());
        }
        if (json.isObject()) {
            var fields = new LinkedHashMap<String, Value>();
            json.forEachEntry((field, value) -> fields.put(field, value(field, value, List.of())));
            return DICTIONARIES.contains(name) ? new Value.Dictionary(fields) : new Value.Struct(fields);
        }
        if (json.isNull()) {
            return Value.nothing();
        }
        if (json.isNumber()) {
            return json.isIntegralNumber() ? Value.of(json.longValue()) : new Value.Decimal(json.doubleValue());
        }
        return json.isBoolean() ? Value.of(json.booleanValue()) : Value.of(json.asString(""));
    }

    private static String digest(@Nullable Value value) {
        if (value == null) {
            return "";
        }
        var hash = Sha256.of(Json.compact(value).getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().encodeToString(hash).substring(0, DIGEST_LENGTH);
    }
}
