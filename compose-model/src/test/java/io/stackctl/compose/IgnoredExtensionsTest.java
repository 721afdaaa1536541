package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Generates every key of stackctl, and its misspellings, in every mapping that the schema describes. */
class IgnoredExtensionsTest {
    private static final JsonNode SCHEMA = VersionedSchema.bundled();
    private static final List<ComposeDialect> READINGS = List.of(ComposeDialect.STACKCTL, ComposeDialect.PROJECT);
    private static final String HOLE = "HOLE";

    /** A mapping with fixed keys, and a file on one line that has {@link #HOLE} in that mapping. */
    private record Place(JsonNode schema, String file) {
        boolean has(String key) {
            return schema.path("properties").has(key);
        }

        String with(String key) {
            return file.replace(HOLE, key + ": 1");
        }
    }

    private static List<Place> places() {
        List<Place> places = new ArrayList<>();
        collect(SCHEMA, HOLE, places);
        return places;
    }

    private static void collect(JsonNode node, String file, List<Place> places) {
        JsonNode schema =
                node.has("$ref") ? SCHEMA.at(node.get("$ref").asString().substring(1)) : node;
        if (schema.has("items")) {
            collect(schema.get("items"), file.replace(HOLE, "[HOLE]"), places);
        }
        if (!schema.has("properties")) {
            schema.path("patternProperties").forEach(value -> collect(value, file.replace(HOLE, "{a: HOLE}"), places));
            return;
        }
        StringBuilder required = new StringBuilder();
        schema.path("required").forEach(key -> required.append(requiredEntry(key.asString())));
        String mapping = file.replace(HOLE, "{" + required + "HOLE}");
        places.add(new Place(schema, mapping));
        schema.get("properties")
                .forEachEntry((key, value) -> collect(value, mapping.replace(HOLE, key + ": HOLE"), places));
    }

    private static String requiredEntry(String key) {
        return switch (key) {
            case "soft", "hard" -> key + ": 1, ";
            case "type" -> "type: bind, ";
            default -> key + ": other, ";
        };
    }

    private static Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        places().forEach(place -> keys.addAll(place.schema().get("properties").propertyNames()));
        keys.removeIf(key -> !key.startsWith("x-"));
        return keys;
    }

    private static Diagnostics load(ComposeDialect dialect, Map<String, String> files, String... names) {
        return ComposeLoader.load(List.of(names), Environment.of(Map.of()), MemoryFiles.of(files), dialect)
                .diagnostics();
    }

    private static Diagnostics load(ComposeDialect dialect, String file) {
        return load(dialect, Map.of("compose.yaml", file), "compose.yaml");
    }

    /** Returns the diagnostics that point at a key of a file on one line. */
    private static List<Diagnostic> at(String key, String file, ComposeDialect dialect) {
        String position = "compose.yaml:1:" + (file.lastIndexOf(key + ":") + 1);
        return load(dialect, file).all().stream()
                .filter(found -> position(found).equals(position))
                .toList();
    }

    private static String position(Diagnostic diagnostic) {
        return diagnostic.span().map(Object::toString).orElse("");
    }

    /** Only a project reads these lists. A stack warns about or rejects the whole list. */
    private static boolean isRead(Place place, ComposeDialect dialect) {
        return dialect == ComposeDialect.PROJECT
                || !place.schema().path("since").asString("").equals("project");
    }

    @Test
    void theSchemaHasEveryKeyThatADeployReads() throws IOException {
        Set<String> read = new TreeSet<>(ExtensionsDocumentTest.keys());
        read.remove("x-version");

        assertThat(keys()).isEqualTo(read);
        assertThat(places()).hasSizeGreaterThan(40);
    }

    @ParameterizedTest
    @EnumSource(names = {"STACKCTL", "PROJECT"})
    void aMisplacedKeyIsReportedOnceAndIsAnErrorOnlyWhereAnyCustomKeyIs(ComposeDialect dialect) {
        Set<String> keys = keys();
        for (Place place : places().stream().filter(one -> isRead(one, dialect)).toList()) {
            List<Diagnostic> custom = at("x-custom", place.with("x-custom"), dialect);
            assertThat(custom).as(place.file()).allMatch(Diagnostic::isError);
            for (String key : keys.stream().filter(one -> !place.has(one)).toList()) {
                List<Diagnostic> found = at(key, place.with(key), dialect);
                // The value is 1, which only `x-owner` could take. The top level gets only warnings.
                Code allowed =
                        key.equals("x-owner") && !place.has("services") ? Code.IGNORED_EXTENSION : Code.IGNORED_KEY;

                assertThat(found)
                        .as(place.with(key))
                        .extracting(Diagnostic::code)
                        .containsExactly(custom.isEmpty() ? allowed : Code.UNKNOWN_KEY);
                assertThat(found.getFirst().label().orElse(""))
                        .as(place.with(key))
                        .startsWith("it belongs on a ");
            }
        }
    }

    @Test
    void aMisspelledKeyIsNamedInItsOwnPlace() {
        for (Place place : places()) {
            for (String key : keys().stream().filter(place::has).toList()) {
                for (String typo : misspellings(key)) {
                    for (ComposeDialect dialect : READINGS) {
                        assertThat(at(typo, place.with(typo), dialect))
                                .as(place.with(typo))
                                .extracting(found -> found.label().orElse(""))
                                .containsExactly("did you mean `" + key + "`?");
                    }
                }
            }
        }
    }

    private static Set<String> misspellings(String key) {
        String name = key.substring(2);
        Set<String> typos = new TreeSet<>(List.of(
                key + "s",
                key.substring(0, key.length() - 1),
                key.substring(0, 3) + "z" + key.substring(4),
                key.substring(0, 3) + key.charAt(4) + key.charAt(3) + key.substring(5),
                "x-" + name.replace("-", ""),
                "x-" + name.replace('-', '_'),
                "x-" + name.toUpperCase(Locale.ROOT)));
        typos.remove(key);
        return typos;
    }

    @Test
    void aMisspelledKeyInTheWrongPlaceGetsBothCorrections() {
        assertThat(at("x-stanby", "services: {web: {image: a, x-stanby: {}}}", ComposeDialect.STACKCTL))
                .extracting(found -> found.label().orElse(""))
                .containsExactly("did you mean `x-standby`? It belongs on a top-level volume");
    }

    @Test
    void anErrorPointsIntoMergedExtendedAndIncludedFiles() {
        Map<String, String> files = new TreeMap<>();
        files.put("compose.yaml", """
                include: [included.yaml]
                x-shared: &shared
                  x-drian: 5s
                services:
                  web: {<<: *shared, extends: {file: base.yaml, service: base}}
                  api: {<<: *shared, image: a}
                """);
        files.put("override.yaml", "services:\n  web:\n    x-predeploy: ./migrate\n");
        files.put("base.yaml", "services:\n  base:\n    image: a\n    x-standby: {}\n");
        files.put("included.yaml", "volumes:\n  data:\n    x-backups: {}\n");

        for (ComposeDialect dialect : READINGS) {
            Diagnostics found = load(dialect, files, "compose.yaml", "override.yaml");

            assertThat(found.warnings()).isEmpty();
            assertThat(found.errors())
                    .extracting(IgnoredExtensionsTest::position)
                    .containsExactlyInAnyOrder(
                            "compose.yaml:3:3",
                            "override.yaml:3:5",
                            MemoryFiles.DIRECTORY + "/base.yaml:4:5",
                            MemoryFiles.DIRECTORY + "/included.yaml:3:5");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x-backup: &backup\n  schedule: '@daily'",
                "x-backups:\n  daily: &daily {schedule: '@daily'}",
                "x-schedule: [&nightly '0 3 * * *']",
                "x-drain: !!str &drain 5s",
                "x-defaults: {x-drain: 5s, x-stanby: {}}",
                "x-version: 2",
                "networks: {x-park: {labels: {x-drain: a}, driver_opts: {x-bind: a}}}",
                "volumes: {x-backup: {}}",
                "x-build: 1\nx-deploy: 1\nx-release: 1\nx-domain: 1\nx-kind: 1\nx-spark: 1\nx-post-deploy: 1",
                "x-public: 1\nx-docker-host: 1\nx-port: 1\nx-casaos: 1\nx-: 1"
            })
    void anchorsNamesAndKeysOfOtherToolsAreQuiet(String text) {
        String file = text + "\nservices: {x-backup: {image: a, environment: {x-drain: a}}}";

        for (ComposeDialect dialect : READINGS) {
            assertThat(load(dialect, file).all()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{x-times: &time 5s, x-drain: *time}",
                "{x-drain: 'a &b'}",
                "x-drain:",
                "{services: {web: {image: a, deploy: {x-drain: &time 5s}}}}"
            })
    void onlyAnAnchorDefinedUnderATopLevelKeyExcusesIt(String file) {
        assertThat(at("x-drain", file, ComposeDialect.PROJECT))
                .extracting(Diagnostic::code)
                .containsExactly(Code.IGNORED_KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-bind: data", "x-owner: 1000"})
    void aKeyOfProjectBindsIsReportedOnlyOnOtherMounts(String entry) {
        String key = entry.substring(0, entry.indexOf(':'));
        String file = "services: {web: {image: a, volumes: [{type: %s, target: /data, " + entry + "}]}}";
        String bind = file.formatted("bind, source: /srv");

        assertThat(at(key, bind, ComposeDialect.PROJECT)).isEmpty();
        assertThat(at(key, bind, ComposeDialect.STACKCTL)).isEmpty();
        assertThat(at(key, file.formatted("volume"), ComposeDialect.PROJECT))
                .extracting(Diagnostic::message)
                .containsExactly("`" + key + "` has no effect on a mount that is not a bind mount");
    }

    @Test
    void dockersRulesHaveNoSuchWarning() {
        assertThat(at("x-drian", "services: {web: {image: a, x-drian: 5s}}", ComposeDialect.DOCKER_STACK))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"x-owner: payments", "x-owners: Platform Team", "x-scheduler: airflow", "x-backup: nightly"})
    void aNameThatOurKeyCouldNotTakeIsTheUsersOwnMetadata(String entry) {
        for (ComposeDialect dialect : READINGS) {
            assertThat(load(dialect, entry + "\nservices: {web: {image: a}}").all())
                    .isEmpty();
        }
        assertThat(load(ComposeDialect.STACKCTL, "services: {web: {image: a, x-owner: ops@example.com}}")
                        .all())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-predeploy: migrate", "x-schedule: daily", "x-bind: sync", "x-disposable: true"})
    void aWordThatMayBeMeantForOurKeyIsReported(String entry) {
        assertThat(load(ComposeDialect.STACKCTL, entry + "\nservices: {web: {image: a}}")
                        .all())
                .extracting(Diagnostic::code)
                .containsExactly(Code.IGNORED_KEY);
    }
}
