package io.stackctl.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.convert.StackConverter;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContainerSpec.PullPolicy;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Platform;
import io.stackctl.spec.Resources;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpecificationKeysTest {
    @Test
    void groupsAndTheScoreReachTheContainer() {
        ContainerSpec container = container("    group_add: [audio, 1000]\n    oom_score_adj: -500\n");

        assertThat(container.command().groups()).containsExactly("audio", "1000");
        assertThat(container.privileges().oomScoreAdjustment()).isEqualTo(Optional.of(-500));
    }

    @Test
    void swappinessKeepsZeroAndIsCheckedForItsRange() {
        assertThat(container("    mem_swappiness: 0\n").access().swappiness()).contains(0L);
        assertThat(container("    mem_swappiness: \"60\"\n").access().swappiness())
                .contains(60L);
        assertThat(load("    mem_swappiness: low\n").diagnostics().hasErrors()).isTrue();
        assertThat(load("    mem_swappiness: 101\n").diagnostics().errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.INVALID_NUMBER);
    }

    @Test
    void whenTheImageIsPulledReachesTheContainer() {
        assertThat(container("    pull_policy: always\n").pull()).isEqualTo(PullPolicy.ALWAYS);
        assertThat(container("    pull_policy: never\n").pull()).isEqualTo(PullPolicy.NEVER);
        assertThat(container("    pull_policy: if_not_present\n").pull()).isEqualTo(PullPolicy.MISSING);
        assertThat(container("").pull()).isEqualTo(PullPolicy.MISSING);
    }

    @Test
    void theReadingOfDockerRefusesThem() {
        for (String line : List.of("group_add: [audio]", "pull_policy: always", "depends_on: {db: {}}")) {
            assertThat(load("    " + line + "\n", ComposeDialect.DOCKER_STACK)
                            .diagnostics()
                            .hasErrors())
                    .as(line)
                    .isTrue();
        }
    }

    @Test
    void keysThatHaveNoEffectAreReported() {
        ComposeLoader.Loaded loaded = load(
                "    pull_policy: daily\n    gpus: all\n    attach: false\n    post_start: []\n",
                ComposeDialect.STACKCTL);

        assertThat(loaded.diagnostics().warnings())
                .extracting(Diagnostic::code)
                .containsExactly(Code.IGNORED_KEY, Code.IGNORED_KEY, Code.IGNORED_KEY);
    }

    @Test
    void whatOneEngineCanHonorReachesTheContainer() {
        NodeAccess access = container("""
                    devices: [/dev/fuse, "/dev/ttyUSB0:/dev/tty0:rw", {source: /dev/kvm, permissions: r}]
                    device_cgroup_rules: [c 1:3 mr]
                    shm_size: 64M
                    pid: host
                    ipc: shareable
                    userns_mode: host
                    cgroup: private
                    uts: host
                    cgroup_parent: /batch
                    runtime: runsc
                """).access();

        assertThat(access)
                .isEqualTo(new NodeAccess(
                        List.of(
                                new NodeAccess.Device("/dev/fuse", "/dev/fuse", "rwm"),
                                new NodeAccess.Device("/dev/ttyUSB0", "/dev/tty0", "rw"),
                                new NodeAccess.Device("/dev/kvm", "/dev/kvm", "r")),
                        List.of("c 1:3 mr"),
                        64 << 20,
                        new NodeAccess.Namespaces(
                                Optional.of("host"),
                                Optional.of("shareable"),
                                Optional.of("host"),
                                Optional.of("private"),
                                Optional.of("host")),
                        Optional.of("/batch"),
                        Optional.of("runsc"),
                        List.of(),
                        Optional.empty()));
    }

    @Test
    void keysThatDockerIgnoresAndWeHonorAreNoted() {
        ComposeLoader.Loaded loaded = load(
                "    privileged: true\n    pid: host\n    devices: [/dev/fuse]\n    shm_size: 64M\n",
                ComposeDialect.STACKCTL);

        assertThat(loaded.diagnostics().warnings()).isEmpty();
        assertThat(loaded.diagnostics().notes())
                .extracting(Diagnostic::message)
                .containsExactly(
                        "`privileged` of `web` is honoured",
                        "`pid` of `web` is honoured",
                        "`devices` of `web` is honoured");
    }

    @Test
    void valuesThatOneEngineCannotHonorAreReported() {
        ComposeLoader.Loaded loaded = load(
                "    pid: service:db\n    network_mode: bridge\n    devices: [vendor.com/gpu=0]\n",
                ComposeDialect.STACKCTL);

        assertThat(loaded.diagnostics().notes()).isEmpty();
        assertThat(loaded.diagnostics().errors())
                .extracting(Diagnostic::message)
                .containsExactly("`pid` cannot name another container in a plain stack");
        assertThat(loaded.diagnostics().warnings())
                .extracting(Diagnostic::message)
                .containsExactly("`network_mode` has no effect in a stack", "`devices` has no effect in a stack");
    }

    @Test
    void aServiceOnTheNetworkOfTheNodeIsOnNoOtherAndPublishesNothing() {
        ComposeLoader.Loaded loaded = load("    network_mode: host\n    ports: [80]\n", ComposeDialect.STACKCTL);
        StackSpec stack = stack(loaded, files(""));

        assertThat(stack.networks()).isEmpty();
        assertThat(stack.services().getFirst().networks())
                .extracting(NetworkAttachment::network)
                .containsExactly("host");
        assertThat(stack.services().getFirst().ports()).isEmpty();
        assertThat(loaded.diagnostics().warnings())
                .extracting(Diagnostic::message)
                .containsExactly("`ports` has no effect with `network_mode`");
    }

    @Test
    void limitsAtTheServiceAreThoseOfDeploy() {
        ServiceSpec service = stack(
                        load(
                                "    mem_limit: 64M\n    mem_reservation: 32M\n    cpus: 0.5\n    pids_limit: 9\n    scale: 3\n"),
                        files(""))
                .services()
                .getFirst();

        assertThat(service.resources())
                .isEqualTo(new Resources(
                        new Resources.Limit(500_000_000, 64 << 20, 9),
                        new Resources.Reservation(0, 32 << 20, Immutable.emptyMap())));
        assertThat(service.mode()).isEqualTo(new Mode.Replicated(3));
    }

    @Test
    void twoWaysToSpecifyALimitMustAgree() {
        String deploy = "    deploy: {resources: {limits: {memory: 64M}}}\n";

        assertThat(load("    mem_limit: 64M\n" + deploy).diagnostics().all()).isEmpty();
        assertThat(load("    mem_limit: 65M\n" + deploy).diagnostics().errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.CONFLICTING_KEYS);
    }

    @Test
    void aPlatformBecomesADemandOnNodes() {
        assertThat(stack(load("    platform: linux/arm64/v8\n"), files(""))
                        .services()
                        .getFirst()
                        .placement()
                        .platforms())
                .containsExactly(new Platform("linux", "arm64"));
        assertThat(load("    platform: linux arm\n").diagnostics().hasErrors()).isTrue();
    }

    @Test
    void configsAndSecretsAreWrittenInTheFileOrTakenFromVariables() {
        Files files = MemoryFiles.of(Map.of("compose.yaml", """
                services: {web: {image: nginx, configs: [site], secrets: [token]}}
                configs: {site: {content: "port ${PORT}"}}
                secrets: {token: {environment: TOKEN}}
                """));
        Environment environment = Environment.of(Map.of("PORT", "80", "TOKEN", "s3cret"));
        ComposeLoader.Loaded loaded =
                ComposeLoader.load(List.of("compose.yaml"), environment, files, ComposeDialect.STACKCTL);
        StackConverter.Converted converted =
                StackConverter.convert("demo", loaded.file().orElseThrow(), files, ComposeDialect.STACKCTL);

        assertThat(converted.configs().getFirst().bytes()).asString().isEqualTo("port 80");
        assertThat(converted.secrets().getFirst().bytes()).asString().isEqualTo("s3cret");
        assertThat(ConfigPrinter.print(loaded.file().orElseThrow().tree())).doesNotContain("s3cret");
        assertThat(loaded.file().orElseThrow().toString()).doesNotContain("s3cret");
        assertThat(ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL)
                        .diagnostics()
                        .errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.REQUIRED_VARIABLE);
    }

    @Test
    void envFilesMayBeAbsentAndMayHaveQuotes() {
        String lines = """
                    env_file:
                      - {path: none.env, required: false}
                      - {path: quoted.env}
                      - {path: raw.env, format: raw}
                """;
        Files files = MemoryFiles.of(Map.of(
                "compose.yaml", "services:\n  web:\n    image: nginx\n" + lines,
                "quoted.env", "A='one two' # said\nB=\"${A}!\"\n",
                "raw.env", "C='one two'\n"));
        ComposeLoader.Loaded loaded =
                ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);

        assertThat(stack(loaded, files)
                        .services()
                        .getFirst()
                        .container()
                        .command()
                        .environment())
                .containsExactly("A=one two", "B=one two!", "C='one two'");
    }

    @Test
    void theShortFormKeepsQuotesAndDollarsAsDockerDoesAndReportsTheQuotes() {
        Files files = MemoryFiles.of(Map.of(
                "compose.yaml",
                "services:\n  web:\n    image: nginx\n    env_file: raw.env\n",
                "raw.env",
                "PW=pa$sword!\nOPTIONS=\"--size=2\"\n"));
        ComposeLoader.Loaded loaded =
                ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files, ComposeDialect.STACKCTL);

        assertThat(stack(loaded, files)
                        .services()
                        .getFirst()
                        .container()
                        .command()
                        .environment())
                .containsExactly("OPTIONS=\"--size=2\"", "PW=pa$sword!");
        assertThat(loaded.diagnostics().all())
                .satisfiesExactly(
                        warning -> {
                            assertThat(warning.code()).isEqualTo(Code.KEPT_QUOTES);
                            assertThat(warning.message()).contains("raw.env:2:", "`OPTIONS`");
                        },
                        warning -> {
                            assertThat(warning.code()).isEqualTo(Code.ENV_FILE_DIFFERENCE);
                            assertThat(warning.message()).contains("raw.env:1:", "`PW`");
                        });
    }

    @Test
    void cpuLimitsAreComparedAsNumbers() {
        String deploy = "    deploy: {resources: {limits: {cpus: '0.50'}}}\n";

        assertThat(load("    cpus: 0.5\n" + deploy).diagnostics().all()).isEmpty();
        assertThat(load("    cpus: 0.51\n" + deploy).diagnostics().errors())
                .extracting(Diagnostic::code)
                .containsExactly(Code.CONFLICTING_KEYS);
    }

    private static ContainerSpec container(String lines) {
        Files files = files(lines);
        return stack(load(lines), files).services().getFirst().container();
    }

    private static StackSpec stack(ComposeLoader.Loaded loaded, Files files) {
        return StackConverter.convert(
                        "demo",
                        loaded.file().orElseThrow(() -> new AssertionError(loaded.diagnostics())),
                        files,
                        ComposeDialect.STACKCTL)
                .stack()
                .orElseThrow();
    }

    private static ComposeLoader.Loaded load(String lines) {
        return load(lines, ComposeDialect.STACKCTL);
    }

    private static ComposeLoader.Loaded load(String lines, ComposeDialect dialect) {
        return ComposeLoader.load(List.of("compose.yaml"), Environment.of(Map.of()), files(lines), dialect);
    }

    private static Files files(String lines) {
        return MemoryFiles.of(Map.of("compose.yaml", "services:\n  web:\n    image: nginx\n" + lines));
    }
}
