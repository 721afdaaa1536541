package io.stackctl.convert;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.compose.MemoryFiles;
import io.stackctl.option.ContainerOption;
import io.stackctl.option.NumberOption;
import io.stackctl.plan.FieldChange;
import io.stackctl.plan.SpecDiff;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A file that was exported means the stack that it was exported from. */
class StackExportTest {
    private static final String RICH = """
            version: "3.13"
            services:
              web:
                image: registry.example/web:1.4
                entrypoint: [/bin/sh, -c]
                command: ["echo $$HOME && sleep 1"]
                environment:
                  NUMBER: "1"
                  PRICE: "5$$"
                  ODD: "yes"
                  LINES: "one\\ntwo # no comment"
                working_dir: /srv
                user: "1000:1000"
                tty: true
                stdin_open: true
                init: false
                hostname: web-{{.Task.Slot}}
                extra_hosts: ["db:10.0.0.9", "six:::1"]
                dns: [9.9.9.9]
                dns_search: [example.org]
                labels: {tier: front}
                volumes:
                  - {type: bind, source: /etc/site, target: /site, read_only: true, bind: {propagation: rslave}}
                  - {type: volume, source: data, target: /data, volume: {nocopy: true}}
                  - {type: volume, source: shared, target: /shared}
                  - {type: volume, target: /scratch}
                  - {type: tmpfs, target: /cache, tmpfs: {size: 1000000}}
                tmpfs: ["/run:size=64m,mode=1777", "/tmp", "/work:uid=33,exec,size=10%"]
                secrets:
                  - key
                  - {source: outer, target: /etc/outer, uid: "33", mode: 0400}
                configs: [{source: site.conf, target: /etc/site.conf}]
                healthcheck: {test: "curl -f localhost", interval: 1m30s, timeout: 3s, retries: 2, start_period: 10s}
                stop_signal: SIGQUIT
                stop_grace_period: 1m
                cap_add: [NET_ADMIN]
                cap_drop: [ALL]
                sysctls: {net.core.somaxconn: "1024"}
                ulimits: {nofile: {soft: 1024, hard: 2048}, nproc: 64}
                read_only: true
                logging: {driver: json-file, options: {max-size: 10m}}
                ports:
                  - "8080:80"
                  - "127.0.0.1:8443:443"
                  - {target: 53, published: 53, protocol: udp, mode: host}
                  - "9000"
                networks:
                  back: {aliases: [api, www]}
                  outside: {}
                x-drain: 5s
                x-progress-deadline: 2m
                deploy:
                  replicas: 3
                  labels: {traefik.rule: "Host(`a`)"}
                  endpoint_mode: vip
                  update_config: {parallelism: 2, delay: 10s, order: start-first, failure_action: rollback, max_failure_ratio: 0.25}
                  rollback_config: {parallelism: 0, monitor: 1s}
                  resources:
                    limits: {cpus: "0.5", memory: 64M, pids: 100}
                    reservations:
                      memory: 32M
                      generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]
                  restart_policy: {condition: on-failure, delay: 1s, max_attempts: 3, window: 1m}
                  placement:
                    constraints: [node.role == worker, node.labels.zone != b]
                    preferences: [{spread: node.labels.zone}]
                    max_replicas_per_node: 2
              agent: {image: agent, deploy: {mode: global}, healthcheck: {disable: true}}
              job: {image: job, deploy: {mode: replicated-job, replicas: 4}}
              single: {image: single, x-lease: 1m30s, x-pre-deploy: [./migrate, "2 3"]}
            networks:
              back:
                driver_opts: {mtu: "1400"}
                attachable: true
                internal: true
                labels: {a: b}
                ipam: {config: [{subnet: 10.9.0.0/24}]}
              outside: {external: true, name: shared-net}
            volumes:
              data: {driver: nfs, driver_opts: {share: "nas:/x"}, labels: {backup: daily}}
              shared: {external: true, name: everyone}
            secrets:
              key: {file: ./key.txt}
              outer: {external: true, name: outer-key}
            configs:
              site.conf: {file: ./site.conf}
            """;

    @Test
    void aFileWithEveryKeyComesBackAsTheSameStack() {
        var before = stack(RICH);
        var exported = StackExport.of(before);
        assertThat(exported.warnings()).isEmpty();
        assertThat(stack(exported.file())).usingRecursiveComparison().isEqualTo(contentsExternal(before));
        assertThat(stack(exported.file())).isEqualTo(contentsExternal(before));
    }

    @Test
    void aPlainFileStaysPlain() {
        var exported = StackExport.of(stack("services:\n  web:\n    image: nginx\n"));
        assertThat(exported.file()).isEqualTo("""
                        version: "3.13"
                        services:
                          web:
                            image: "nginx"
                        networks:
                          default: {}
                        """);
    }

    static List<ContainerOption> options() {
        return ContainerOption.all();
    }

    @ParameterizedTest
    @MethodSource("options")
    void everyOptionIsReadShownInPlansExportedAndSentOrReportedAsOmitted(ContainerOption option) {
        var plain = "services:\n  web:\n    image: nginx\n";
        var value = option instanceof NumberOption ? "10" : "host";
        var stack = stack(plain + "    " + option.key() + ": " + value + "\n");
        var service = stack.services().getFirst();

        assertThat(option.value(service.container()).map(Object::toString)).contains(value);
        assertThat(SpecDiff.between(stack(plain).services().getFirst(), service).fields())
                .extracting(FieldChange::path)
                .containsExactly(option.key());
        assertThat(stack(StackExport.of(stack).file())).isEqualTo(stack);
        assertThat(RequestOmissions.of(stack).toString().contains("omits " + option.key()))
                .isNotEqualTo(option.inServiceSpec());
    }

    @Test
    void aDigestStaysAndWithItWhatTheFileSpecifiedBefore() {
        var before = stack("services:\n  web:\n    image: nginx:1.25\n");
        var service = before.services().getFirst();
        var image = "nginx:1.25@sha256:" + "0123456789abcdef".repeat(4);
        var pinned = new StackSpec(
                before.name(),
                List.of(service.withContainer(service.container().withImage(image))),
                before.networks(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        assertThat(stack(StackExport.of(pinned).file())).isEqualTo(pinned);
    }

    @Test
    void objectsWithTheSameShortNameStayDistinct() {
        var before = stack("""
                services:
                  web:
                    image: nginx
                    volumes: ["data:/a", "outer:/b", "data_2:/c", "slot:/d", "other:/e"]
                    networks: [data, outer]
                    secrets: [data, outer]
                    configs: [data, outer]
                volumes:
                  data: {}
                  data_2: {}
                  outer: {external: true, name: data, x-backup: false}
                  slot: {name: "v{{.Task.Slot}}"}
                  other: {name: "v{{ .Task.Slot }}"}
                networks: {data: {}, outer: {external: true, name: data}}
                secrets: {data: {file: key.txt}, outer: {external: true, name: data}}
                configs: {data: {file: site.conf}, outer: {external: true, name: data}}
                """);
        assertThat(stack(StackExport.of(before).file())).isEqualTo(contentsExternal(before));
    }

    @Test
    void servicesWithTheSameShortNameAreBothExported() {
        var before = stack("services: {a: {image: a}, web: {image: b}}");
        var a = before.services().getFirst();
        var unprefixed = new ServiceSpec(
                "web",
                a.labels(),
                a.container(),
                a.mode(),
                a.resources(),
                a.restart(),
                a.update(),
                a.rollback(),
                a.placement(),
                a.networks(),
                a.ports(),
                a.endpointMode(),
                a.timings(),
                a.dependencies(),
                0);
        var services = List.of(unprefixed, before.services().getLast());
        var both = new StackSpec(
                "demo", services, before.networks(), List.of(), List.of(), List.of(), List.of(), List.of());
        assertThat(stack(StackExport.of(both).file()).services())
                .extracting(
                        service -> service.name() + " " + service.container().image())
                .containsExactly("demo_web b:latest", "demo_web_2 a:latest");
    }

    @Test
    void objectsOfDifferentKindsMayShareAKey() {
        var before = stack("services: {db: {image: a, volumes: ['db:/a']}}\nvolumes: {db: {external: true}}");
        assertThat(StackExport.of(before).file()).contains("services:\n  db:", "volumes:\n  db:");
    }

    @Test
    void aPoolKeepsItsGatewayAndRange() {
        var before = stack("""
                services: {web: {image: nginx}}
                networks:
                  default: {ipam: {config: [{subnet: 10.9.0.0/24, gateway: 10.9.0.9, ip_range: 10.9.0.128/25}]}}
                """);
        var exported = StackExport.of(before);
        assertThat(stack(exported.file())).isEqualTo(before);
        assertThat(exported.warnings())
                .containsExactly(
                        "network demo_default: docker stack rejects the key `gateway`",
                        "network demo_default: docker stack rejects the key `ip_range`");
    }

    private static StackSpec stack(String yaml) {
        var files = MemoryFiles.of(Map.of("docker-compose.yml", yaml, "key.txt", "k", "site.conf", "c"));
        var loaded = ComposeLoader.load(
                List.of("docker-compose.yml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);
        assertThat(loaded.diagnostics().errors()).isEmpty();
        return StackConverter.convert("demo", loaded.file().orElseThrow(), files, ComposeDialect.STACKCTL)
                .stack()
                .orElseThrow();
    }

    /** What an exported file cannot carry are contents: they stay in the cluster. */
    private static StackSpec contentsExternal(StackSpec stack) {
        return new StackSpec(
                stack.name(),
                stack.services(),
                stack.networks(),
                List.of(),
                List.of(),
                stack.externalNetworks(),
                sorted(stack.secrets().stream().map(SecretSpec::name), stack.externalSecrets()),
                sorted(stack.configs().stream().map(ConfigSpec::name), stack.externalConfigs()));
    }

    private static List<String> sorted(Stream<String> own, List<String> external) {
        return Stream.concat(own, external.stream()).sorted().toList();
    }
}
