package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class VersionedSchemaTest {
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

    /** The keywords that the validator's dialect or {@link VersionedSchema} handles. */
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

    private static Yaml.Mapping service(String attribute) {
        return read("services: {web: {image: web, " + attribute + "}}");
    }

    private static boolean isRight(Yaml.Mapping file, ComposeVersion version) {
        return VersionedSchema.of(version, ComposeDialect.STACKCTL)
                .validate(JsonView.of(file, ComposeDialect.STACKCTL))
                .isEmpty();
    }

    /** The validator would silently ignore any other keyword. */
    private static void assertKnownKeywords(JsonNode schema) {
        assertThat(KEYWORDS).containsAll(schema.propertyNames());
        assertThat(schema.path("additionalProperties").toString()).isIn("", "false");
        for (var below : List.of("$defs", "properties", "patternProperties")) {
            schema.path(below).forEach(VersionedSchemaTest::assertKnownKeywords);
        }
        if (schema.has("items")) {
            assertKnownKeywords(schema.path("items"));
        }
    }

    @Test
    void everyKeywordOfTheSchemaIsKnown() {
        assertKnownKeywords(VersionedSchema.bundled());
    }

    @Test
    void aFileWithoutErrorsIsValid() {
        assertThat(isRight(read(FILE), ComposeVersion.LATEST)).isTrue();
    }

    @Test
    void deepNestingDoesNotOverflowTheStack() {
        var deep = "[".repeat(5_000) + "]".repeat(5_000);
        assertThat(isRight(service("ports: [" + deep + ", 80]"), ComposeVersion.LATEST))
                .isFalse();
        assertThat(isRight(
                        service("ports: [{target: 80, x-a: " + deep + "}, {target: 80, x-a: 1}]"),
                        ComposeVersion.LATEST))
                .isTrue();
        assertThat(isRight(service("x-a: " + deep), ComposeVersion.LATEST)).isTrue();
    }
}
