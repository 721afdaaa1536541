package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.FileContent;
import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ExposedPorts;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code --project} reads differently from a stack. */
class ProjectTranslatorTest {
    private final Map<String, String> texts = new HashMap<>();
    private final Environment environment = Environment.of(Map.of("A", "1", "B", "2", "TOKEN", "from-shell"));

    private record Result(Optional<StackConverter.Converted> converted, Diagnostics diagnostics) {
        ServiceSpec service(String name) {
            assertThat(diagnostics.errors()).isEmpty();
            return converted.orElseThrow().stack().orElseThrow().services().stream()
                    .filter(service -> service.name().equals("shop_" + name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private Result read(ComposeDialect dialect, String... yamls) {
        var names = new ArrayList<String>();
        for (var yaml : yamls) {
            names.add("compose" + names.size() + ".yml");
            texts.put(names.getLast(), yaml);
        }
        var files = MemoryFiles.of(texts);
        var loaded = ComposeLoader.load(names, environment, files, dialect);
        var converted = loaded.file().map(file -> StackConverter.convert("shop", file, files, dialect));
        return new Result(
                converted,
                converted
                        .map(one -> loaded.diagnostics().and(one.diagnostics()))
                        .orElse(loaded.diagnostics()));
    }

    private Result project(String... yamls) {
        return read(ComposeDialect.PROJECT, yamls);
    }

    private static String web(String keys) {
        return "services:\n  web: {image: nginx, " + keys + "}\n";
    }

    @Test
    void anOverrideAddsAliasesAndReplacesADeviceWithTheSameTarget() {
        var service = project(
                        web("networks: {default: {aliases: [a, b]}}, devices: ['/dev/one:/dev/tty0', /dev/null]"),
                        web("networks: {default: {aliases: [b, c]}}, devices: ['/dev/two:/dev/tty0:r']"))
                .service("web");
        assertThat(service.networks().getFirst().aliases()).containsOnlyOnce("a", "b", "c");
        assertThat(service.container().access().devices())
                .extracting(device -> device.source())
                .containsExactlyInAnyOrder("/dev/two", "/dev/null");
    }

    @Test
    void theStandardFileAndItsOverrideAreFound() {
        var files = MemoryFiles.of(Map.of("docker-compose.yml", "", "docker-compose.override.yml", ""));
        assertThat(ProjectFiles.find(Environment.of(Map.of()), files))
                .containsExactly("docker-compose.yml", "docker-compose.override.yml");
        assertThat(ProjectFiles.find(Environment.of(Map.of()), MemoryFiles.of(Map.of("/compose.yaml", ""))))
                .containsExactly("../compose.yaml");
        assertThat(ProjectFiles.find(Environment.of(Map.of("COMPOSE_FILE", "a.yml:b.yml")), files))
                .containsExactly("a.yml", "b.yml");
        assertThat(ProjectFiles.find(Environment.of(Map.of()), MemoryFiles.of(Map.of())))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tty: true|NONE",
                "restart: 'no'|NONE",
                "restart: unless-stopped|ANY",
                "restart: on-failure|ON_FAILURE",
                "deploy: {restart_policy: {delay: 1s}}|ANY"
            })
    void aServiceRestartsOnlyIfTheFileSpecifiesIt(String keys, Restart.Condition condition) {
        assertThat(project(web(keys)).service("web").restart().condition()).isEqualTo(condition);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"$A-$B|1-2", "${C-a:-b}|a:-b", "5$ and $A|5$ and 1", "${C:-$A-$B}|1-2"})
    void variablesAreInterpolatedWithoutTheQuirksOfAStack(String text, String value) {
        var result = project(web("environment: {V: '" + text + "'}"));
        assertThat(result.service("web").container().command().environment()).containsExactly("V=" + value);
        assertThat(result.diagnostics().all()).isEmpty();
    }

    @Test
    void envFilesUseDotEnvSyntaxAndNeverOverrideTheEnvironment() {
        texts.put("base.env", "export QUOTED=\"a b\" # note\nSUM=${A}0\nOWN=file\n");
        texts.put("more.env", "OWN=later file\nSUM='$A'\n");
        var result =
                project(web("env_file: base.env, environment: {OWN: mine, TOKEN: ''}"), web("env_file: [more.env]"));
        assertThat(result.service("web").container().command().environment())
                .containsExactly("OWN=mine", "QUOTED=a b", "SUM=$A", "TOKEN=");
    }

    @Test
    void labelFilesAreRead() {
        texts.put("app.labels", "team=shop\ntier=file\n");
        assertThat(project(web("label_file: app.labels, labels: {tier: front}"))
                        .service("web")
                        .container()
                        .labels())
                .containsEntry("team", "shop")
                .containsEntry("tier", "front");
    }

    @Test
    void anOverrideFileMergesByTheRulesOfCompose() {
        var web = project(
                        "version: '2.4'\n"
                                + web(
                                        "privileged: true, command: serve, healthcheck: {test: old}, ports: ['53:53', '53:53/udp', '80'], dns: [1.1.1.1]"),
                        "version: 3.8\n"
                                + web(
                                        "privileged: false, command: [], healthcheck: {test: new}, ports: ['80', '81'], dns: [1.1.1.1]"))
                .service("web");
        assertThat(web.container().privileges().privileged()).isFalse();
        assertThat(web.container().command().arguments()).isEmpty();
        assertThat(web.container().healthcheck().orElseThrow().test()).containsExactly("CMD-SHELL", "new");
        assertThat(web.container().dns().servers()).containsExactly("1.1.1.1");
        assertThat(web.ports()).extracting(PortSpec::target).containsExactly(80, 81, 53, 53);
    }

    @Test
    void whatComposeToleratesIsAcceptedInSilence() {
        var result = project("""
                version: "3.0"
                services:
                  web:
                    image: nginx
                    expose: [80, 80]
                    init: "true"
                    entrypoint: ""
                    network_mode: bridge
                    pull_policy: daily
                    cpu_quota: 50000
                    develop: {watch: []}
                    security_opt: [no-new-privileges]
                    healthcheck: {test: probe, disable: true, x-note: 1}
                    ports: ["80:80", "[::]:80:80", {target: 81, published: "90-95", name: admin}]
                    deploy: {replicas: "2"}
                secrets:
                  unused: {file: missing.txt}
                """);
        var web = result.service("web");
        assertThat(result.diagnostics().all()).isEmpty();
        assertThat(web.container().command().entrypoint()).containsExactly("");
        assertThat(web.resources().limit().nanoCpus()).isEqualTo(500_000_000L);
        assertThat(web.networks().getFirst().network()).isEqualTo("shop_default");
        assertThat(web.ports())
                .extracting(port -> port.published().orElseThrow())
                .containsExactly(80, 90);
    }

    @Test
    void containerNamesLinksAndDottedNamesAreAliases() {
        var result = project("""
                services:
                  web: {image: nginx, links: ["db.main:database"]}
                  db.main: {image: postgres, container_name: shop-db}
                """);
        assertThat(result.service("db-main").networks().getFirst().aliases())
                .containsExactlyInAnyOrder("db-main", "db.main", "database", "shop-db");
        assertThat(result.service("web").dependencies().orElseThrow().on()).containsOnlyKeys("db-main");
        assertThat(result.diagnostics().all()).isEmpty();
    }

    @Test
    void volumesFromSharesNamedAndAnonymousVolumes() {
        var result = project("""
                services:
                  app: {image: php, volumes: [/code, "uploads:/uploads"]}
                  web: {image: nginx, volumes_from: ["app:ro"]}
                volumes: {uploads: {}}
                """);
        var lent = result.service("app").container().mounts().stream()
                .map(MountSpec.Volume.class::cast)
                .toList();
        var borrowed = result.service("web").container().mounts().stream()
                .map(MountSpec.Volume.class::cast)
                .toList();
        assertThat(lent)
                .hasSize(2)
                .allMatch(volume -> volume.name().isPresent() && volume.shared() && !volume.readOnly());
        assertThat(borrowed)
                .allMatch(MountSpec.Volume::readOnly)
                .map(MountSpec.Volume::name)
                .isEqualTo(lent.stream().map(MountSpec.Volume::name).toList());
    }

    @Test
    void bracesInValuesReachTheContainerUnlessTheyNameATaskPlaceholder() {
        var variables = project(web("environment: {FORMAT: '{{{ title }}} {{.Name}}', SLOT: '{{.Task.Slot}}'}"))
                .service("web")
                .container()
                .command()
                .environment();
        assertThat(GoTemplate.parse(variables.getFirst(), Map.of()).applyStrictly(Value.of(""), 10_000))
                .isEqualTo("FORMAT={{{ title }}} {{.Name}}");
        assertThat(variables.getLast()).isEqualTo("SLOT={{.Task.Slot}}");
    }

    @Test
    void hooksAndDeviceRequestsReachTheSpec() {
        var yaml = """
                services:
                  web:
                    image: nginx
                    gpus: all
                    devices: [vendor.com/fpga=0]
                    deploy: {resources: {reservations: {devices: [{driver: nvidia, device_ids: ["0"], capabilities: [compute]}]}}}
                    post_start: [{command: warm up, user: root, environment: [TOKEN, UNSET]}]
                    pre_stop: [{command: [drain], privileged: true}]
                """;
        var web = project(yaml + "    pre_start: [{command: migrate, image: 'nginx:latest'}, {image: busybox}]\n")
                .service("web")
                .container();
        var hooks = web.command().hooks();
        assertThat(hooks.preStart())
                .map(Hooks.Hook::image)
                .containsExactly(Optional.empty(), Optional.of("busybox:latest"));
        assertThat(hooks.postStart())
                .containsExactly(new Hooks.Hook(
                        List.of("warm", "up"),
                        Optional.empty(),
                        Optional.of("root"),
                        Optional.empty(),
                        List.of("TOKEN=from-shell"),
                        false));
        assertThat(hooks.preStop()).singleElement().matches(Hooks.Hook::privileged);
        assertThat(web.access().deviceRequests())
                .containsExactly(
                        new DeviceRequest("nvidia", 0, List.of("0"), List.of("compute"), new TreeMap<>()),
                        new DeviceRequest("", DeviceRequest.ALL, List.of(), List.of("gpu"), new TreeMap<>()),
                        new DeviceRequest("cdi", 0, List.of("vendor.com/fpga=0"), List.of(), new TreeMap<>()));

        assertThat(read(ComposeDialect.STACKCTL, yaml).diagnostics().errors())
                .map(Diagnostic::code)
                .containsExactly(Code.FORBIDDEN_KEY, Code.FORBIDDEN_KEY);
        String withoutHooks = yaml.substring(0, yaml.indexOf("    post_start"));
        var inStack = read(ComposeDialect.STACKCTL, withoutHooks).service("web").container();
        assertThat(inStack.command().hooks()).isEqualTo(Hooks.NONE);
        assertThat(inStack.access().deviceRequests()).isEmpty();
    }

    @Test
    void aBuildNamesItsImageAndKeepsItsSecretsOutOfTheCluster() {
        texts.put("npmrc", "token");
        texts.put("key", "key");
        var yaml = """
                services:
                  web: {build: {secrets: [npm, key]}, secrets: [key]}
                secrets: {npm: {file: npmrc}, key: {file: key}}
                """;
        for (var dialect : List.of(ComposeDialect.PROJECT, ComposeDialect.STACKCTL_WITH_BUILDS)) {
            var result = read(dialect, yaml);
            assertThat(result.service("web").container().image()).isEqualTo("shop-web:latest");
            assertThat(result.converted().orElseThrow().secrets())
                    .map(FileContent::name)
                    .containsExactly("shop_key");
            assertThat(result.diagnostics().all()).isEmpty();
        }
    }

    @Test
    void aSeccompProfileIsSentAsItsContent() {
        texts.put("profile.json", "{ \"defaultAction\": \"SCMP_ACT_ALLOW\" }");
        assertThat(project(web("security_opt: ['seccomp:./profile.json']"))
                        .service("web")
                        .container()
                        .privileges()
                        .securityOptions())
                .containsExactly("seccomp={\"defaultAction\":\"SCMP_ACT_ALLOW\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "network_mode: 'container:other'|FORBIDDEN_KEY",
                "network_mode: host, networks: [default]|FORBIDDEN_KEY",
                "pid: 'container:other'|FORBIDDEN_KEY",
                "use_api_socket: true|FORBIDDEN_KEY",
                "volumes_from: [db]|FORBIDDEN_KEY",
                "volumes_from: ['container:other']|FORBIDDEN_KEY",
                "volumes_from: [web]|CIRCULAR_REFERENCE",
                "links: [cache]|UNDEFINED_REFERENCE",
                "links: ['db:web']|CONFLICTING_KEYS",
                "post_start: [{user: root}]|INVALID_COMMAND",
                "pre_stop: [{comand: x, command: y}]|UNKNOWN_KEY",
                "gpus: some|INVALID_VALUE",
                "gpus: [{count: 1, device_ids: ['0']}]|CONFLICTING_KEYS",
                "label_file: missing|UNREADABLE_FILE",
                "build: {secrets: [missing]}|UNDEFINED_REFERENCE",
                "build: {additional_contexts: {base: 'service:db'}}|UNDEFINED_REFERENCE"
            })
    void whatCannotWorkIsRefusedWithItsLineAndARemedy(String keys, Code code) {
        var errors =
                project(web(keys) + "  db: {image: postgres}\n").diagnostics().errors();
        assertThat(errors).singleElement().satisfies(error -> {
            assertThat(error.code()).isEqualTo(code);
            assertThat(error.span().orElseThrow().line()).isEqualTo(2);
            assertThat(error.label()).isPresent();
        });
    }

    @Test
    void withoutTheFlagBuildsAndLocalBindsNameIt() {
        var found = read(
                        ComposeDialect.STACKCTL,
                        web("build: ., volumes: ['./site:/site', '/srv/data:/data', '/etc/localtime:/etc/localtime']"))
                .diagnostics()
                .all();
        assertThat(found).map(Diagnostic::code).containsExactly(Code.IGNORED_KEY, Code.LOCAL_BIND);
        assertThat(found)
                .allMatch(diagnostic -> diagnostic.label().orElseThrow().contains("--project"));
    }

    @Test
    void exposedPortsReachTheContainerAndOtherEntriesGetAWarning() {
        var result = project(web("expose: [80, '7000-7001/udp', '8080:80', '70000'], labels: [a=b]"));
        assertThat(ExposedPorts.of(result.service("web"))).containsExactly("7000/udp", "7001/udp", "80/tcp");
        assertThat(result.service("web").container().labels()).containsEntry("a", "b");
        assertThat(result.diagnostics().warnings()).hasSize(2);
    }
}
