package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.engine.TestRegistry;
import io.stackctl.spec.archive.ArchiveLimits;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projects with builds and hooks, on a real engine and with the host's Docker CLI and the pinned buildx. */
@Tag("clients")
@Tag("exclusive") // The largest upload needs about 45 s of CPU time, which it does not get beside ComposeParityTest.
class ProjectBuildTest {
    private static final String QUICK = "stop_grace_period: 2s, deploy: {update_config: {monitor: 1s}}";

    @TempDir
    static Path root;

    private static TestEngine engine;
    private static Installation node;
    private static Path dockerConfig;

    @BeforeAll
    static void start() throws IOException {
        engine = TestEngine.start(EngineOptions.withLiveRestore());
        node = Installation.founded(root, engine.host());
        dockerConfig = Files.createDirectories(root.resolve("docker"));
        Files.createSymbolicLink(
                Files.createDirectories(dockerConfig.resolve("cli-plugins")).resolve("docker-buildx"),
                ClientPrograms.buildx());
    }

    @AfterAll
    static void stop() {
        try {
            node.close();
        } finally {
            engine.close();
        }
    }

    @Test
    void aProjectIsBuiltRunsItsHooksAndIsNotRestartedByTheSameBuild() throws IOException {
        var file = project("shop", """
                services:
                  app:
                    build: {context: ., target: wanted, args: {GREETING: hello, API_TOKEN: hidden}}
                    container_name: front
                    volumes: [/scratch, "log:/log"]
                    pre_start:
                      - command: sh -c 'cp /greeting /scratch/copy && nslookup -type=a app >/dev/null'
                    post_start: [{command: sh -c 'echo started >> /log/events'}]
                    pre_stop: [{command: sh -c 'echo stopping >> /log/events'}]
                    depends_on: {once: {condition: service_completed_successfully}}
                    <<: {%1$s}
                  once: {image: %2$s, command: "true", %1$s}
                volumes: {log: {}}
                """.formatted(QUICK, TestImages.BOX));
        good("deploy", "--project", "-c", file, "shop");
        assertThat(exec("shop_app", "cat /scratch/copy /log/events; nslookup -type=a front"))
                .contains("hello hidden\nstarted\n", "Name:");
        var tasks = good("service", "ps", "-q", "shop_app").output();

        good("diff", "--exit-code", "--project", "-c", file, "shop");
        assertThat(good("deploy", "--project", "-c", file, "shop").errors()).containsPattern("Unchanged: .*\\d image");
        assertThat(good("service", "ps", "-q", "shop_app").output()).isEqualTo(tasks);
        assertThat(good("service", "ps", "-q", "shop_once").output().lines())
                .as("each deploy runs a one-shot service, as in Compose")
                .hasSize(2);

        good("service", "update", "--force", "shop_app");
        assertThat(exec("shop_app", "cat /log/events")).isEqualTo("started\nstopping\nstarted\n");
    }

    @Test
    void aReleaseOmitsEmptyUploadsAndServiceIdsUnlessItsProgressIsPlain() throws IOException {
        String services = """
                x-app: &app {build: {context: ., target: wanted, args: {GREETING: %s}}, %s}
                services: {first: *app, second: *app}
                """;
        String file = project("quiet", services.formatted("one", QUICK));
        good("deploy", "--project", "--detach", "-c", file, "quiet");

        Files.writeString(Path.of(file), services.formatted("two", QUICK));
        assertThat(good("deploy", "--project", "--detach", "-c", file, "quiet").all())
                .containsOnlyOnce(": sent ")
                .contains("Updating service quiet_first\n")
                .doesNotContain("shares the build");

        Files.writeString(Path.of(file), services.formatted("three", QUICK));
        assertThat(good("deploy", "--project", "--progress", "plain", "-c", file, "quiet")
                        .all())
                .contains("sent 0 of", "Updating service quiet_first (id: ", "shares the build");
    }

    @Test
    void aLargeFileReachesItsContainerAndTheShortCommandsFindIt() throws IOException {
        var file = project("large", """
        services:
          db: {image: %s, volumes: ["./dump:/dump:ro"], restart: always, %s}
        """.formatted(TestImages.IDLE, QUICK));
        try (var dump = new RandomAccessFile(root.resolve("large/dump").toFile(), "rw")) {
            dump.seek(ArchiveLimits.STORED_BYTES - 3);
            dump.writeBytes("end");
        }
        var project = Map.of("COMPOSE_FILE", file, "DOCKER_HOST", engine.host(), "STACKCTL_JAVA_OPTIONS", "-Xmx64m");

        for (var command : List.of("deploy --project", "stop db", "start")) {
            var ran = node.runWith(project, command.split(" "));
            assertThat(ran.code()).as(ran.all()).isZero();
        }
        for (var command : List.of("exec", "run")) {
            var ran = node.runWith(project, command, "db", "tail", "-c", "3", "/dump");
            assertThat(ran.output().strip()).as(ran.all()).isEqualTo("end");
        }
        assertThat(node.runWith(project, "rm", "--yes").output()).contains("Removing service large_db");
    }

    @Test
    void anImageIsBasedOnThatOfAnotherServiceEvenWithPull() throws IOException {

        var version = engine.client().versionCmd().exec().getVersion();
        assumeFalse(version.startsWith("20."), "named build contexts require Docker Engine 23 or later");
        var file = project("based", """
        services:
          base: {build: {target: wanted, args: {GREETING: inherited}}, %1$s}
          app:
            build: {dockerfile_inline: FROM base, pull: true, additional_contexts: {base: "service:base"}}
            <<: {%1$s}
        """.formatted(QUICK));

        assertThat(good("deploy", "--project", "-c", file, "based").errors()).contains("app is built without `pull`");
        assertThat(exec("based_app", "cat /greeting")).contains("inherited");
    }

    @Test
    void pushUsesTheRegistryThatTheImageNames() throws IOException {
        try (var registry = TestRegistry.start(Files.createDirectories(root.resolve("registry")), "user", "password")) {
            registry.logIn(dockerConfig);
            var image = registry.host() + "/pushed:1";
            var file = project(
                    "pushed", "services:\n  app: {image: '%s', build: {target: wanted}, %s}\n".formatted(image, QUICK));
            good("deploy", "--push", "--with-registry-auth", "-c", file, "pushed");
            assertThat(node.query(
                                    "service",
                                    "inspect",
                                    "-f",
                                    "{{.Spec.TaskTemplate.ContainerSpec.Image}}",
                                    "pushed_app")
                            .output())
                    .startsWith(image + "@sha256:");
        }
    }

    @Test
    void aFailedBuildAndAMissingBindSourceChangeNothing() throws IOException {
        var broken = run("deploy", "--project", "-c", project("broken", "services:\n  app: {build: .}\n"), "broken");
        assertThat(broken.code()).as(broken.all()).isEqualTo(1);
        assertThat(broken.errors()).contains("compose.yml:2:9: cannot build the image of service app");

        var file = project(
                "bound", "services:\n  app: {image: %s, volumes: ['./absent:/data']}\n".formatted(TestImages.IDLE));
        for (var command : List.of("diff", "deploy")) {
            var refused = node.query(command, "--resolve-image", "never", "-c", file, "bound");
            assertThat(refused.code()).as(refused.all()).isEqualTo(6);
            assertThat(refused.errors()).contains("warning[local-bind]", "absent does not exist on");
        }
        assertThat(node.query("diff", "--allow-pending", "--resolve-image", "never", "-c", file, "bound")
                        .code())
                .isZero();
        assertThat(node.query("ls", "--format", "{{.Name}}").output()).doesNotContain("broken", "bound");
    }

    private static String project(String name, String compose) throws IOException {
        var directory = Files.createDirectories(root.resolve(name));
        Files.writeString(directory.resolve("Dockerfile"), """
                FROM %s AS wanted
                ARG GREETING
                ARG API_TOKEN
                RUN echo "$GREETING $API_TOKEN" > /greeting
                FROM wanted
                RUN false
                """.formatted(TestImages.IDLE));
        return Files.writeString(directory.resolve("compose.yml"), compose).toString();
    }

    private static String exec(String service, String script) {
        var ran = node.query("exec", service, "--", "sh", "-c", script);
        assertThat(ran.code()).as(ran.all()).isZero();
        return ran.output();
    }

    private static Installation.Ended good(String... arguments) {
        var ran = run(arguments);
        assertThat(ran.code()).as(ran.all()).isZero();
        return ran;
    }

    private static Installation.Ended run(String... arguments) {
        return node.runWith(Map.of("DOCKER_HOST", engine.host(), "DOCKER_CONFIG", dockerConfig.toString()), arguments);
    }
}
