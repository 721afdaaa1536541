package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is taken at a glance is what the validator takes. */
class FastSchemaCheckTest {
    private static final String FILE = """
            version: "3.13"
            name: shop
            x-common: {any: [thing]}
            services:
              web:
                image: web:1
                build: {context: ., args: {A: 1}, labels: [a=b]}
                command: [serve, "80"]
                cap_add: [NET_ADMIN, SYS_TIME]
                configs: [plain, {source: long, target: /l, mode: 0440}]
                credential_spec: {file: a.json}
                depends_on: {db: {condition: service_healthy, restart: true}}
                deploy:
                  mode: replicated
                  replicas: 2
                  endpoint_mode: vip
                  labels: {a: b}
                  placement: {constraints: [node.role == worker], preferences: [{spread: node.labels.a}], max_replicas_per_node: 1}
                  resources:
                    limits: {cpus: "0.5", memory: 64M, pids: 100}
                    reservations: {cpus: 0.1, generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]}
                  restart_policy: {condition: any, delay: 5s, max_attempts: 3, window: 1m}
                  update_config: {parallelism: 1, delay: 1s, order: start-first, max_failure_ratio: 0.1}
                environment: {A: 1, B: null, C: text}
                env_file: [a.env, {path: b.env, required: false}]
                expose: [80, "81"]
                extra_hosts: ["a:10.0.0.1"]
                healthcheck: {test: [CMD, "true"], interval: 10s, retries: 3, disable: false}
                logging: {driver: json-file, options: {max-size: 10m, max-file: 3}}
                networks: {front: {aliases: [www], ipv4_address: 10.0.0.2}, back: null}
                ports: [80, "443:443/tcp", {target: 90, published: 8090, x-park: 1m}]
                secrets: [token]
                shm_size: 64M
                scale: 2
                stop_grace_period: 1m30s
                tmpfs: /tmp
                ulimits: {nofile: {soft: 1, hard: 2}, nproc: 3}
                volumes: ["data:/data", {type: tmpfs, target: /t, tmpfs: {size: 1000}}]
              db: {image: "db:1", networks: [back]}
            networks:
              front: {driver: overlay, attachable: true, ipam: {config: [{subnet: 10.0.0.0/24}]}}
              back: null
            volumes: {data: {driver: local, driver_opts: {o: addr=1, n: 1}}, other: {external: true}}
            secrets: {token: {file: ./token}}
            configs: {plain: {content: text}, long: {external: {name: other}}}
            """;

    /** In the place of any value. */
    private static final List<String> OTHERS = List.of(
            "null",
            "true",
            "-1",
            "7",
            "1.5",
            "text",
            "\"12\"",
            "10s",
            "2020-01-01",
            "[]",
            "[a, a]",
            "[1, \"1\"]",
            "[{a: 1}, {a: 1}]",
            "{}",
            "{a: b}",
            "{\"x-a\": 1}",
            "{\"a\\n\": null}",
            "{\"x y\": {}}",
            "{type: volume, target: /a, source: b}");

    /** Of the schema, with those that say nothing about values. */
    private static final Set<String> KEYWORDS = Set.of(
            "$schema",
            "$id",
            "$comment",
            "$defs",
            "$ref",
            "title",
            "type",
            "typeSince",
            "since",
            "properties",
            "patternProperties",
            "additionalProperties",
            "openForPeer",
            "required",
            "items",
            "uniqueItems",
            "uniqueBefore",
            "enum",
            "format",
            "minimum");

    private static Yaml.Mapping read(String text) {
        return (Yaml.Mapping) YamlReader.read(0, "f.yml", text.getBytes(StandardCharsets.UTF_8))
                .root()
                .orElseThrow();
    }

    /** The file with each of its values, one at a time, in the place of which another stands. */
    private static List<Yaml> changed(Yaml value, Yaml other) {
        List<Yaml> all = new ArrayList<>();
        all.add(other);
        switch (value) {
            case Yaml.Mapping mapping -> {
                mapping.entries()
                        .forEach((key, entry) ->
                                changed(entry.value(), other).forEach(change -> all.add(mapping.with(key, change))));
                all.add(mapping.with("unknown", other));
            }
            case Yaml.Sequence list -> {
                for (int at = 0; at < list.items().size(); at++) {
                    for (var change : changed(list.items().get(at), other)) {
                        var items = new ArrayList<>(list.items());
                        items.set(at, change);
                        all.add(new Yaml.Sequence(items, list.span()));
                    }
                }
            }
            case Yaml.Scalar _ -> {
                // Nothing below.
            }
        }
        return all;
    }

    private static boolean isRight(Yaml.Mapping file, ComposeVersion version) {
        return VersionedSchema.of(version, Reading.OURS)
                .validate(JsonView.of(file, Reading.OURS))
                .isEmpty();
    }

    /** One that it does not know would be a rule that it does not follow. */
    private static void knowsKeywords(Map<?, ?> schema) {
        assertThat(KEYWORDS)
                .containsAll(schema.keySet().stream().map(String::valueOf).toList());
        assertThat(schema.get("additionalProperties")).isIn(null, false);
        for (var below : List.of("$defs", "properties", "patternProperties")) {
            if (schema.get(below) instanceof Map<?, ?> several) {
                several.values().forEach(one -> knowsKeywords((Map<?, ?>) one));
            }
        }
        if (schema.get("items") instanceof Map<?, ?> each) {
            knowsKeywords(each);
        }
    }

    @Test
    void everyKeywordOfTheSchemaIsKnown() throws IOException {
        try (var schema = Objects.requireNonNull(VersionedSchema.class.getResourceAsStream(VersionedSchema.RESOURCE))) {
            knowsKeywords((Map<?, ?>) SchemaReader.read(new String(schema.readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    @Test
    void aFileWithoutMistakesFits() {
        var file = read(FILE);
        assertThat(isRight(file, ComposeVersion.LATEST)).isTrue();
        assertThat(FastSchemaCheck.fits(file, ComposeVersion.LATEST)).isTrue();
    }

    @Test
    void deepNestingIsNoTrouble() {
        var deep = "[".repeat(5_000) + "]".repeat(5_000);
        for (var place :
                List.of("ports: [%s, 80]", "ports: [{target: 80, x-a: %s}, {target: 80, x-a: 1}]", "x-a: %s")) {
            var file = read("services: {web: {image: web, %s}}".formatted(place.formatted(deep)));
            assertThat(!FastSchemaCheck.fits(file, ComposeVersion.LATEST) || isRight(file, ComposeVersion.LATEST))
                    .isTrue();
        }
    }

    @Test
    void whatFitsHasNoMistake() {
        int right = 0;
        int taken = 0;
        for (int minor : new int[] {0, 1, 3, 6, 13}) {
            var version = new ComposeVersion(minor);
            for (var text : OTHERS) {
                var other = read("a: " + text).get("a").orElseThrow();
                for (var file : changed(read(FILE), other)) {
                    if (file instanceof Yaml.Mapping mapping) {
                        boolean fits = FastSchemaCheck.fits(mapping, version);
                        boolean isRight = isRight(mapping, version);
                        assertThat(!fits || isRight)
                                .as("%s in %s: %s", text, version, JsonView.of(file))
                                .isTrue();
                        right += isRight ? 1 : 0;
                        taken += fits ? 1 : 0;
                    }
                }
            }
        }
        assertThat(taken).isGreaterThan(right * 9 / 10).isGreaterThan(500);
    }
}
