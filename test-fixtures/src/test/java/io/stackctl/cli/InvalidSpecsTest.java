package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.node.engineapi.calls.ControlChanges;
import io.stackctl.spec.Command;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A spec that can never work is refused, whichever client sends it, and nothing is stored. */
class InvalidSpecsTest {
    private static final String DEPLOY = "deploy -d --resolve-image never";

    @TempDir
    private Path directory = Path.of("");

    private ProcessCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = new ProcessCluster(directory);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void everyBadTemplateIsReportedWithItsPosition() throws Exception {
        Files.writeString(directory.resolve("web.env"), "TOKEN=a{{hunter2\n");
        var file = Files.writeString(directory.resolve("bad.yml"), """
                services:
                  web:
                    image: app:1
                    hostname: "{{.Node.Name}}"
                    environment:
                      GOOD: "{{.Task.Slot}}"
                      FILE: "backup.{{ .Extension }}"
                    volumes: ["data:/data"]
                    env_file: web.env
                volumes:
                  data: {driver: local, driver_opts: {device: "{{.Service.Labels.disk}}"}}
                """);

        for (var command : List.of("validate -c %s", "diff --resolve-image never -c %s s", DEPLOY + " -c %s s")) {
            assertThat(refusal(command.formatted(file)))
                    .contains("bad.yml:4:", "bad.yml:7:", "bad.yml:8:", "unknown placeholder", "TOKEN")
                    .doesNotContain("field Extension")
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void aBadSecretTemplateIsRefusedWithoutItsContent() throws Exception {
        var file = Files.writeString(directory.resolve("bad.yml"), """
                services: {web: {image: "app:1", secrets: [key]}}
                secrets: {key: {file: ./key, template_driver: golang}}
                """);

        for (var content : List.of("a\n{{.hunter2}}", "a\n{{hunter2}}")) {
            var key = Files.writeString(directory.resolve("key"), content);
            for (var command : List.of(
                    "validate -c " + file,
                    DEPLOY + " -c " + file + " s",
                    "secret create --template-driver golang key " + key)) {
                assertThat(refusal(command))
                        .contains("not a valid template: line 2")
                        .doesNotContain("hunter2");
            }
            assertThat(refusal("config create --template-driver golang key " + key))
                    .contains("hunter2");
        }
    }

    @Test
    void theEngineApiGetsTheSameChecks() {
        assertApiRefuses(
                SpecBuilder.service("web")
                        .published(80, Optional.of(8791))
                        .published(81, Optional.of(8791))
                        .build(),
                "duplicate published ports provided: 8791/tcp");
        var schedule = new Schedule("0 3 * * *", "UTC", Schedule.Overlap.SKIP, 1);
        assertApiRefuses(SpecBuilder.service("web").build().withSchedule(Optional.of(schedule)), "replicated-job");
        var web = SpecBuilder.service("web").build();
        var plain = web.container().command();
        var command = new Command(
                List.of(),
                List.of(),
                List.of("A={{.B}}"),
                plain.workingDirectory(),
                plain.user(),
                plain.groups(),
                false,
                false,
                plain.init());
        assertApiRefuses(web.withContainer(web.container().withCommand(command)), "variable A cannot be expanded");
    }

    @Test
    void theManagerRefusesMountsThatNoNodeAccepts() {
        for (var target : List.of("data", "", "/", "/a/..")) {
            assertApiRefuses(mounting(bind("/srv", target)), "invalid mount target");
        }
        assertApiRefuses(mounting(bind("/srv", "d:/data")), "give the volume a longer name");
        assertApiRefuses(mounting(bind("srv", "/data")), "invalid bind mount source");
        assertApiRefuses(mounting(bind("/a", "/data"), bind("/b", "/data/")), "duplicate mount point: /data");
    }

    @Test
    void theManagerRefusesStartFirstWithALease() {
        var startFirst =
                new Rollout(1, Duration.ZERO, Duration.ZERO, 0, Rollout.OnFailure.PAUSE, Rollout.Order.START_FIRST);
        assertApiRefuses(
                SpecBuilder.service("web")
                        .lease(Duration.ofSeconds(30))
                        .update(startFirst)
                        .build(),
                "must be stop-first");
    }

    @Test
    void aBadTemplateIsOnlyAWarningWithoutReplicas() throws Exception {
        var file = Files.writeString(directory.resolve("idle.yml"), """
                services:
                  web: {image: "app:1", hostname: "{{.Node.Name}}", deploy: {replicas: 0}}
                """);
        for (int deploy = 0; deploy < 2; deploy++) {
            var run = ProcessRun.of(cluster, (DEPLOY + " -c " + file + " s").split(" "));
            assertThat(run.code()).as(run.err()).isZero();
            assertThat(run.err()).contains("idle.yml:2", "cannot be expanded");
        }
    }

    private static MountSpec bind(String source, String target) {
        return new MountSpec.Bind(source, target, false, Optional.empty(), false);
    }

    private static ServiceSpec mounting(MountSpec... mounts) {
        var web = SpecBuilder.service("web").build();
        return web.withContainer(web.container().withMounts(List.of(mounts)));
    }

    private void assertApiRefuses(ServiceSpec spec, String message) {
        var channel = cluster.channel();
        try {
            assertThatThrownBy(
                            () -> new ControlChanges(channel).createService(spec, Optional.empty(), Optional.empty()))
                    .hasMessageContainingAll("InvalidArgument", message);
        } finally {
            channel.shutdownNow();
        }
    }

    private String refusal(String line) {
        var run = ProcessRun.of(cluster, line.split(" "));
        assertThat(run.code()).as("%s: %s", line, run.err()).isEqualTo(1);
        assertThat(cluster.state().services().values()).isEmpty();
        return run.err();
    }
}
