package io.stackctl.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ComposeLoader;
import io.stackctl.compose.Environment;
import io.stackctl.convert.StackConverter;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.inspect.ServiceDetails;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.NewService;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Json;
import io.stackctl.wire.engine.IdResolver;
import io.stackctl.wire.engine.RequestObject;
import io.stackctl.wire.engine.SpecReader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Engine API clients send back the whole spec that they read. Checks that this preserves every field, including
 * stackctl's extensions.
 */
class ReturnedSpecTest {
    private static final JsonMapper JSON = JsonMapper.shared();

    private static final IdResolver NAMES = new IdResolver() {
        @Override
        public String network(String nameOrId) {
            return nameOrId;
        }

        @Override
        public Optional<ContentVersion> secret(String id) {
            return Optional.empty();
        }

        @Override
        public Optional<ContentVersion> config(String id) {
            return Optional.empty();
        }
    };

    private static final String FILE = """
            services:
              web:
                image: shop/web:3
                command: [serve, --port, "80"]
                entrypoint: /start
                environment: {B: 2, A: 1}
                hostname: web-{{.Task.Slot}}
                domainname: shop.test
                extra_hosts: ["db:10.0.0.1"]
                dns: 10.0.0.2
                dns_search: shop.test
                user: "1000"
                working_dir: /srv
                init: true
                tty: true
                read_only: true
                privileged: true
                pull_policy: always
                stop_signal: SIGQUIT
                stop_grace_period: 1m30s
                cap_add: [NET_ADMIN]
                cap_drop: [ALL]
                security_opt: ["no-new-privileges:true", "label=disable"]
                devices: ["/dev/fuse:/dev/fuse:rw"]
                shm_size: 64m
                sysctls: {net.core.somaxconn: "1024"}
                ulimits: {nofile: {soft: 1024, hard: 2048}, core: 0}
                labels: {tier: front}
                logging: {driver: json-file, options: {max-size: 1m}}
                healthcheck: {test: [CMD, "true"], interval: 10s, timeout: 3s, retries: 4, start_period: 5s}
                secrets: [{source: key, target: /run/key, uid: "5", gid: "6", mode: 0400}]
                configs: [page]
                volumes:
                  - data:/data:ro
                  - /var/log:/logs
                  - {type: tmpfs, target: /tmp, tmpfs: {size: 1048576}}
                networks: {front: {aliases: [www]}, back: {}}
                ports:
                  - "127.0.0.1:8080:80"
                  - {target: 53, published: 5353, protocol: udp, mode: host}
                  - {target: 443, published: 8443, x-park: 1m, x-publish: {proxy_protocol: v2}}
                x-lease: 30s
                deploy:
                  replicas: 3
                  labels: {traefik.enable: "true"}
                  update_config: {parallelism: 2, delay: 5s, failure_action: rollback, monitor: 20s, max_failure_ratio: 0.3}
                  rollback_config: {parallelism: 0, order: stop-first}
                  restart_policy: {condition: on-failure, delay: 3s, max_attempts: 4, window: 2m}
                  resources:
                    limits: {cpus: "0.5", memory: 64M, pids: 100}
                    reservations: {cpus: "0.25", memory: 32M, generic_resources: [{discrete_resource_spec: {kind: gpu, value: 2}}]}
                  placement: {constraints: [node.labels.zone!=b], preferences: [{spread: node.labels.zone}], max_replicas_per_node: 2}
              agent:
                image: shop/agent
                deploy: {mode: global, endpoint_mode: dnsrr}
              import:
                image: shop/import
                depends_on: [web]
                deploy: {mode: replicated-job, replicas: 4}
            networks: {front: {}, back: {}}
            volumes: {data: {driver: local, driver_opts: {type: nfs, device: ":/x"}}}
            secrets: {key: {external: true}}
            configs: {page: {external: true}}
            """;

    private static String sent(ServiceSpec spec, DefaultValues defaults) {
        var service = new Service(
                new ServiceId("s"),
                Optional.empty(),
                spec.name(),
                SpecVersion.FIRST,
                Optional.empty(),
                Progress.SETTLED,
                spec.ports(),
                Instant.EPOCH,
                Instant.EPOCH,
                false);
        return Json.compact(ServiceDetails.of(service, spec, Optional.empty(), KnownObjects.NONE, defaults)
                .value());
    }

    private static ServiceSpec returned(ServiceSpec spec, DefaultValues defaults) throws Exception {
        return new SpecReader(spec, NAMES)
                .read(new RequestObject(
                        "ServiceSpec", JSON.readTree(sent(spec, defaults)).path("Spec")));
    }

    private static List<ServiceSpec> services(List<String> names, Environment environment, CaseFiles files) {
        return ComposeLoader.load(names, environment, files, ComposeDialect.STACKCTL)
                .file()
                .flatMap(file -> StackConverter.convert("shop", file, files, ComposeDialect.STACKCTL)
                        .stack())
                .map(stack -> stack.services())
                .orElse(List.of());
    }

    @Test
    void aServiceWithAllThatThereIsComesBackAsItWas() throws Exception {
        var services = services(List.of("shop.yml"), Environment.of(Map.of()), CaseFiles.of(Map.of("shop.yml", FILE)));
        assertThat(services).hasSize(3);
        for (var service : services) {
            assertThat(returned(service, DefaultValues.LEFT_OUT)).isEqualTo(service);
            // Inserted defaults cannot be told from --update-order stop-first, which must win over an unset order.
            assertThat(returned(service, DefaultValues.SHOWN).withSwarmDefaults())
                    .isEqualTo(service.withSwarmDefaults());
        }
    }

    @Test
    void anOrderThatAClientStatesIsNoLongerUnset() throws Exception {
        ServiceSpec service = services(
                        List.of("a.yml"),
                        Environment.of(Map.of()),
                        CaseFiles.of(Map.of("a.yml", "services: {a: {image: a}}")))
                .getFirst();

        assertThat(returned(service, DefaultValues.LEFT_OUT).update().orderUnset())
                .isTrue();
        assertThat(returned(service, DefaultValues.SHOWN).update().orderUnset()).isFalse();
    }

    @Test
    void whatNoUserChoseIsSentWhereItIsRequested() {
        var service = NewService.of("web", "nginx");
        var fields = List.of("UpdateConfig", "RollbackConfig", "RestartPolicy", "StopGracePeriod");
        assertThat(sent(service, DefaultValues.SHOWN)).contains(fields);
        assertThat(sent(service, DefaultValues.LEFT_OUT)).doesNotContain(fields);
    }

    @Test
    @Tag("corpus")
    void soDoesEveryServiceOfTheCorpus() throws Exception {
        var changed = new ArrayList<String>();
        int same = 0;
        for (CorpusCase one : CorpusReader.readOrSkip()) {
            for (var service : services(one.names(), one.environment(), one.files())) {
                if (returned(service, DefaultValues.LEFT_OUT).equals(service)) {
                    same++;
                } else {
                    changed.add(one.id() + " " + service.name());
                }
            }
        }
        assertThat(changed).as(same + " round-tripped unchanged").isEmpty();
    }
}
