package io.stackctl.compose;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.BasicDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.KeywordType;
import com.networknt.schema.keyword.NonValidationKeyword;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The schema for one version of the compose format, derived from the single bundled schema by removing newer keys.
 *
 * <p>The validator's JSON Schema dialect contains only the keywords that the schema uses, because building the
 * validator is slow.
 */
final class VersionedSchema {
    static final String RESOURCE = "/io/stackctl/schemas/compose/compose-v3.json";
    private static final String LOCATION = "https://stackctl.io/schemas/compose/compose-v3.json";
    private static final String DIALECT = "https://stackctl.io/schemas/compose/dialect";

    /**
     * A {@code since} value for Compose Specification keys, which stackctl allows in every version and Docker rejects.
     */
    static final String SPECIFICATION = "spec";

    /** A {@code since} value for the keys and types that only {@link ComposeDialect#PROJECT} accepts. */
    private static final String PROJECT = "project";

    private record SchemaVariant(ComposeVersion version, ComposeDialect dialect) {}

    private static final Map<SchemaVariant, VersionedSchema> CACHE = new ConcurrentHashMap<>();

    /** Holds the bundled schema, which is never modified. */
    private static final class Bundled {
        static final JsonNode SCHEMA = read();
    }

    private final JsonNode fullSchema;
    private final Schema schema;

    private VersionedSchema(JsonNode fullSchema, Schema schema) {
        this.fullSchema = fullSchema;
        this.schema = schema;
    }

    /** Returns the bundled schema, with the keys of every version. Callers must not modify it. */
    static JsonNode bundled() {
        return Bundled.SCHEMA;
    }

    /**
     * Returns the schema for a version. Schemas are built lazily and cached, one for each version and {@link ComposeDialect}.
     */
    static VersionedSchema of(ComposeVersion version, ComposeDialect dialect) {
        return CACHE.computeIfAbsent(new SchemaVariant(version, dialect), VersionedSchema::create);
    }

    private static VersionedSchema create(SchemaVariant variant) {
        Dialect dialect = dialect();
        SchemaRegistry registry = SchemaRegistry.withDefaultDialect(
                dialect, builder -> builder.dialectRegistry(new BasicDialectRegistry(dialect)));
        JsonNode fullSchema = Bundled.SCHEMA;
        ObjectNode pruned = (ObjectNode) fullSchema.deepCopy();
        pruned.remove("$schema");
        prune(pruned, variant);
        return new VersionedSchema(fullSchema, registry.getSchema(SchemaLocation.of(LOCATION), pruned));
    }

    List<com.networknt.schema.Error> validate(JsonNode file) {
        return schema.validate(
                file, context -> context.executionConfig(config -> config.formatAssertionsEnabled(true)));
    }

    /** Returns the version that introduced a key of the object at this schema location, if the schema records one. */
    Optional<ComposeVersion> since(SchemaLocation location, String key) {
        return properties(location)
                .map(properties -> properties.path(key).path("since").asString(""))
                .filter(text -> !text.isEmpty() && !text.equals(SPECIFICATION) && !text.equals(PROJECT))
                .flatMap(ComposeVersion::parse);
    }

    /** Returns the format of the value at this schema location, or an empty string. */
    String format(SchemaLocation keyword) {
        return parent(keyword).path("format").asString("");
    }

    /** Returns the keys of the object at this schema location. */
    List<String> keys(SchemaLocation location) {
        return properties(location)
                .map(properties -> List.copyOf(properties.propertyNames()))
                .orElse(List.of());
    }

    private Optional<JsonNode> properties(SchemaLocation keyword) {
        return Optional.of(parent(keyword).path("properties")).filter(JsonNode::isObject);
    }

    /** Returns the schema object that contains a keyword. */
    private JsonNode parent(SchemaLocation keyword) {
        JsonNode node = fullSchema;
        for (int i = 0; i < keyword.getFragment().getNameCount() - 1; i++) {
            node = node.path(keyword.getFragment().getName(i));
        }
        return node;
    }

    private static JsonNode read() {
        try (InputStream in = VersionedSchema.class.getResourceAsStream(RESOURCE)) {
            return JsonMapper.shared().readTree(Objects.requireNonNull(in, RESOURCE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void prune(JsonNode node, SchemaVariant variant) {
        if (node instanceof ObjectNode object) {
            pruneTypes(object, variant);
            relaxRules(object, variant);
            object.remove("$comment");
            Iterator<Map.Entry<String, JsonNode>> entries = object.properties().iterator();
            List<String> newer = new ArrayList<>();
            while (entries.hasNext()) {
                Map.Entry<String, JsonNode> entry = entries.next();
                if (entry.getValue().isObject() && isNewer(entry.getValue().path("since"), variant)) {
                    newer.add(entry.getKey());
                }
            }
            newer.forEach(object::remove);
            object.remove("since");
        }
        node.forEach(child -> prune(child, variant));
    }

    /** Relaxes rules where Docker's schema for the version is less strict. */
    private static void relaxRules(ObjectNode object, SchemaVariant variant) {
        JsonNode uniqueBefore = object.remove("uniqueBefore");
        if (uniqueBefore != null && !isNewer(uniqueBefore, variant)) {
            object.remove("uniqueItems");
        }
        if (variant.dialect() == ComposeDialect.PROJECT) {
            // Compose drops duplicates before it validates, and allows extension fields in every object.
            object.remove("uniqueItems");
            if (object.has("properties") && object.has("additionalProperties")) {
                object.withObjectProperty("patternProperties").putObject("^x-");
            }
        }
        if (object.remove("openForPeer") != null && variant.dialect() == ComposeDialect.DOCKER_STACK) {
            object.putObject("additionalProperties")
                    .putArray("type")
                    .add("object")
                    .add("null");
        }
    }

    private static void pruneTypes(ObjectNode object, SchemaVariant variant) {
        JsonNode since = object.remove("typeSince");
        if (since != null && object.get("type") instanceof ArrayNode types) {
            for (int i = types.size() - 1; i >= 0; i--) {
                if (isNewer(since.path(types.get(i).asString()), variant)) {
                    types.remove(i);
                }
            }
        }
    }

    private static boolean isNewer(JsonNode since, SchemaVariant variant) {
        if (!since.isString()) {
            return false;
        }
        if (since.asString().equals(PROJECT)) {
            return variant.dialect() != ComposeDialect.PROJECT;
        }
        return since.asString().equals(SPECIFICATION)
                ? variant.dialect() == ComposeDialect.DOCKER_STACK
                : variant.version()
                        .isBefore(ComposeVersion.parse(since.asString()).orElseThrow());
    }

    private static Dialect dialect() {
        return Dialect.builder(DIALECT)
                .specificationVersion(SpecificationVersion.DRAFT_2020_12)
                .idKeyword("$id")
                .keywords(List.of(
                        KeywordType.ADDITIONAL_PROPERTIES,
                        KeywordType.ENUM,
                        KeywordType.FORMAT,
                        KeywordType.ITEMS,
                        KeywordType.MINIMUM,
                        KeywordType.PATTERN_PROPERTIES,
                        KeywordType.PROPERTIES,
                        KeywordType.REF,
                        KeywordType.REQUIRED,
                        KeywordType.TYPE,
                        KeywordType.UNIQUE_ITEMS))
                .keywords(List.of(
                        new NonValidationKeyword("$id"),
                        new NonValidationKeyword("$defs"),
                        new NonValidationKeyword("title")))
                .formats(SchemaFormats.ALL)
                .build();
    }
}
