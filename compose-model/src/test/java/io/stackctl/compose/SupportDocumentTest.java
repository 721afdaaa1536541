package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SupportDocumentTest {
    private static final Path DOCUMENT = Path.of("..", "docs", "reference", "compose-support.md");
    private static final Pattern ROW =
            Pattern.compile("^\\| `([a-z]+\\.[a-z0-9_-]+)` \\| (supported|ignored|rejected) \\|", Pattern.MULTILINE);
    private static final Set<String> SECTIONS = Set.of(
            "service",
            "deploy",
            "rollout",
            "placement",
            "resources",
            "healthcheck",
            "logging",
            "mount",
            "port",
            "attachment",
            "pool",
            "network",
            "volume",
            "secret",
            "config");

    @Test
    void thePageListsExactlyTheAttributesOfTheSchema() throws IOException {
        assertThat(rows().keySet()).containsExactlyElementsOf(attributes());
    }

    @Test
    void thePageStatesForAKeyOfServicesWhatTheCodeDoes() throws IOException {
        rows().forEach((attribute, effect) -> {
            String key = attribute.substring(attribute.indexOf('.') + 1);
            if (attribute.startsWith("service.")) {
                String expected = ForbiddenKeys.REMEDIES.containsKey(key) || KeyEffects.HOOKS.containsKey(key)
                        ? "rejected"
                        : KeyEffects.IGNORED.containsKey(key) || KeyEffects.DEPRECATED.containsKey(key)
                                ? "ignored"
                                : "supported";
                assertThat(effect).as(attribute).isEqualTo(expected);
            }
        });
    }

    /** The page with a row for every attribute. The schema has one definition for update_config and rollback_config. */
    static String withSchemaNames() throws IOException {
        return Pattern.compile("(?m)^Also (supported|ignored): (.*)\\.$")
                .matcher(Files.readString(DOCUMENT))
                .replaceAll(list -> list.group(2).replaceAll("(`[^`]+`)(, )?", "| $1 | " + list.group(1) + " | |\n"))
                .replace("\n| `update_config.", "\n| `rollout.");
    }

    private static SortedMap<String, String> rows() throws IOException {
        SortedMap<String, String> listed = new TreeMap<>();
        Matcher rows = ROW.matcher(withSchemaNames());
        while (rows.find()) {
            assertThat(listed.put(rows.group(1), rows.group(2)))
                    .as(rows.group(1) + " is listed once")
                    .isNull();
        }
        return listed;
    }

    private static Set<String> attributes() throws IOException {
        Set<String> attributes = new TreeSet<>();
        ForbiddenKeys.REMEDIES.keySet().forEach(key -> attributes.add("service." + key));
        try (InputStream in =
                SupportDocumentTest.class.getResourceAsStream("/io/stackctl/schemas/compose/compose-v3.json")) {
            JsonNode schema = JsonMapper.shared().readTree(Objects.requireNonNull(in));
            schema.get("properties").propertyNames().forEach(key -> attributes.add("file." + key));
            JsonNode definitions = schema.get("$defs");
            for (String section : SECTIONS) {
                definitions
                        .get(section)
                        .get("properties")
                        .propertyNames()
                        .forEach(key -> attributes.add(section + "." + key));
            }
        }
        return attributes;
    }
}
