package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reports {@code x-} keys that are meant for stackctl but have no effect as they are written: with an error if the value
 * confirms that, and with a warning if the key may belong to another tool. It checks each file
 * before normalization drops such keys. It follows the schema, so it never takes a name that the user chose, such as a
 * label, for a key, and never looks into the values of other tools.
 */
final class IgnoredExtensions {
    private static final List<String> PROJECT_BIND_KEYS = List.of("x-bind", "x-owner");

    /** The span of a value starts at its anchor and tag, which can be in either order. */
    private static final Pattern ANCHOR = Pattern.compile("(!\\S*+\\s++)?&");

    private final Context context;

    private IgnoredExtensions(Context context) {
        this.context = context;
    }

    /** @param validated a file without the keys that the schema rejected, which already have an error */
    static void report(Yaml.Mapping validated, Context context) {
        if (context.dialect() != ComposeDialect.DOCKER_STACK) {
            new IgnoredExtensions(context)
                    .visit(validated, VersionedSchema.bundled(), YamlPath.ROOT, "at the top level");
        }
    }

    private void visit(Yaml value, JsonNode declared, YamlPath path, String place) {
        if (value instanceof Yaml.Scalar || declared.isMissingNode()) {
            return;
        }
        JsonNode schema = declared.has("$ref")
                ? VersionedSchema.bundled().at(declared.get("$ref").asString().substring(1))
                : declared;
        if (value instanceof Yaml.Sequence list) {
            list.items().forEach(item -> visit(item, schema.path("items"), path, inEntryOf(path)));
        } else if (value instanceof Yaml.Mapping mapping) {
            mapping.entries().values().forEach(entry -> visitEntry(mapping, entry, schema, path, place));
        }
    }

    private void visitEntry(Yaml.Mapping mapping, Yaml.Entry entry, JsonNode schema, YamlPath path, String place) {
        String key = entry.key().name();
        JsonNode keys = schema.path("properties");
        if (keys.isMissingNode()) {
            schema.path("patternProperties")
                    .forEach(named -> visit(entry.value(), named, path.child(key), inEntryOf(path)));
        } else if (!keys.has(key)) {
            checkUndeclared(entry, keys, path, place);
        } else if (PROJECT_BIND_KEYS.contains(key)) {
            checkProjectBind(entry.key(), mapping);
        } else {
            visit(entry.value(), keys.get(key), path.child(key), "under `" + key + "`");
        }
    }

    /** Omits the entry's name, so that a key which an anchor brings into many services gets one warning. */
    private static String inEntryOf(YamlPath path) {
        return "in this entry of `" + path.last() + "`";
    }

    private void checkUndeclared(Yaml.Entry entry, JsonNode keys, YamlPath path, String place) {
        Yaml.Key key = entry.key();
        ExtensionKeys.correction(key.name(), List.copyOf(keys.propertyNames()))
                .filter(_ -> !isMetadata(entry))
                .filter(_ -> path.length() > 0 || !definesAnchor(entry.value(), key.span()))
                .ifPresent(correction -> {
                    if (isCertainlyOurs(entry, path)) {
                        refuse(key, place, correction);
                    } else {
                        warn(key, place, correction);
                    }
                });
    }

    /** The top level is where files keep their own fragments, whose anchors are gone in the output of {@code config}. */
    private static boolean isCertainlyOurs(Yaml.Entry entry, YamlPath path) {
        return path.length() > 0
                && !definesAnchor(entry.value(), entry.key().span())
                && ExtensionKeys.intended(entry.key().name())
                        .filter(key -> ExtensionValues.isTypical(key, entry.value()))
                        .isPresent();
    }

    private void refuse(Yaml.Key key, String place, String correction) {
        context.diagnostics()
                .add(Diagnostic.at(key.span(), Code.IGNORED_EXTENSION, "`" + key.name() + "` has no effect " + place)
                        .withLabel(correction)
                        .withHelp("if the key is not meant for stackctl, rename it"));
    }

    private static boolean isMetadata(Yaml.Entry entry) {
        return entry.value() instanceof Yaml.Scalar scalar
                && scalar.value() instanceof ScalarValue.Text(var text)
                && ExtensionKeys.isMetadata(entry.key().name(), text);
    }

    /** A stack ignores these keys silently, because one file may be deployed both as a stack and as a project. */
    private void checkProjectBind(Yaml.Key key, Yaml.Mapping mount) {
        if (!ValueReader.of(mount).text("type").orElse("").equals("bind")) {
            warn(key, "on a mount that is not a bind mount", "it belongs on a mount with `type: bind`");
        }
    }

    /** A value that was written before its key is an alias, which only uses an anchor. */
    private static boolean definesAnchor(Yaml value, Span key) {
        Span span = value.span();
        if (span.compareTo(key) < 0) {
            return false;
        }
        String line = span.source().line(span.line());
        int start = span.source().index(span.line(), span.column());
        return ANCHOR.matcher(line).region(start, line.length()).lookingAt()
                || switch (value) {
                    case Yaml.Scalar _ -> false;
                    case Yaml.Sequence list -> list.items().stream().anyMatch(item -> definesAnchor(item, key));
                    case Yaml.Mapping mapping ->
                        mapping.entries().values().stream().anyMatch(entry -> definesAnchor(entry.value(), key));
                };
    }

    private void warn(Yaml.Key key, String circumstance, String remedy) {
        context.warn(key.span(), Code.IGNORED_KEY, "`" + key.name() + "` has no effect " + circumstance, remedy);
    }
}
