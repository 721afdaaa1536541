package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.dockerjava.api.model.Container;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.ScriptedRegistry;
import io.stackctl.fixtures.engine.TestImages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node with a real engine keeps working despite stalled pulls, rate limits and containers that cannot be killed. */
@Tag("cluster")
@Tag("like-29")
class NodeLimitsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Path FREEZER = Path.of("/sys/fs/cgroup/freezer");

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    /** A layer whose {@code /start} sleeps. */
    static byte[] layer() throws IOException {
        var files = Map.of(
                "busybox", Files.readAllBytes(Path.of(Commands.path("busybox", "busybox-static"))),
                "start", "#!/busybox sh\nexec /busybox sleep 1000\n".getBytes(StandardCharsets.UTF_8));
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length);
                entry.setMode(0755);
                tar.putArchiveEntry(entry);
                tar.write(file.getValue());
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static String[] deploy(String stack, String services, String option) throws IOException {
        var file = SHARED.host().write(stack + ".yml", "services:\n" + services.indent(2) + "volumes: {data: {}}\n");
        return new String[] {"deploy", "--resolve-image", "never", option, "-c", file.toString(), stack};
    }

    private static String succeed(String... arguments) {
        var ended = SHARED.host().query(arguments);
        assertThat(ended.code()).as(ended.all()).isZero();
        return ended.all();
    }

    private static void awaitTasks(String stack, String text) {
        Await.until(
                "ps shows " + text,
                LIMIT,
                () -> succeed("ps", "--no-trunc", stack).contains(text));
    }

    private static List<String> running(String service) {
        return SHARED.engine().client().listContainersCmd().withNameFilter(List.of(service)).exec().stream()
                .map(Container::getId)
                .toList();
    }

    @Test
    void stalledPullsDoNotBlockAStoredImageAndEndWithTheirStack() throws IOException {
        try (var registry = ScriptedRegistry.start()) {
            var services = new StringBuilder();
            for (var name : List.of("a", "b", "c")) {
                registry.hasStallingImage(name, "1");
                services.append("%s: {image: \"%s/%s:1\"}\n".formatted(name, registry.host(), name));
            }
            succeed(deploy("stalled", services.toString(), "--detach"));
            Await.until("three downloads have stalled", LIMIT, () -> registry.stalledDownloads() == 3);

            SHARED.engine()
                    .client()
                    .tagImageCmd(TestImages.IDLE, "limits/stored", "1")
                    .exec();
            var push = SHARED.host()
                    .runWith(Map.of("DOCKER_HOST", SHARED.engine().host()), "image", "push", "limits/stored:1");
            assertThat(push.code()).as(push.all()).isZero();
            succeed(deploy(
                    "stored",
                    "app: {image: \"limits/stored:1\", deploy: {update_config: {monitor: 1s}}}",
                    "--timeout=30s"));
            awaitTasks("stalled", "/a:1: 0 of 1 layers");
            succeed("rm", "stalled", "stored");

            // The engine downloads three layers at a time. Engine 20.10 frees a cancelled download's turn, but leaves
            // its socket open.
            registry.hasImage("later", "1", layer());
            succeed(deploy(
                    "later",
                    "app: {image: \"%s/later:1\", init: true, deploy: {update_config: {monitor: 1s}}}"
                            .formatted(registry.host()),
                    "--timeout=45s"));
            succeed("rm", "later");
            succeed("image", "rm", "--force", "limits/stored:1");
        }
    }

    @Test
    void aRescheduledTaskOutlastsARateLimitWithoutUsingUpItsRestarts() throws IOException {
        try (var registry = ScriptedRegistry.start()) {
            var image = registry.host() + "/limited@" + registry.hasImage("limited", "1", layer());
            succeed(deploy("limited", """
                    app:
                      image: "%s"
                      stop_grace_period: 0s
                      deploy: {update_config: {monitor: 1s}, restart_policy: {max_attempts: 1, delay: 3s}}
                    """.formatted(image), "--timeout=30s"));
            registry.refuses(429, "{\"errors\": [{\"code\": \"TOOMANYREQUESTS\", \"message\": \"pull rate limit\"}]}");
            var node = SHARED.host().query("node", "ls", "-q").output().strip();

            // The replacement finds a node without the image.
            succeed("node", "update", "--availability", "pause", node);
            try {
                SHARED.engine()
                        .client()
                        .removeContainerCmd(running("limited_app").getFirst())
                        .withForce(true)
                        .exec();
                SHARED.engine().client().removeImageCmd(image).exec();
            } finally {
                succeed("node", "update", "--availability", "active", node);
            }

            // The containerd image store sends a HEAD request, whose response has no text to quote.
            boolean containerdStore =
                    "overlayfs".equals(SHARED.engine().client().infoCmd().exec().getDriver());
            awaitTasks(
                    "limited",
                    "rate limit is reached (" + (containerdStore ? "" : "toomanyrequests: pull rate limit)"));
            registry.responds();
            Await.until(
                    "the replacement runs", LIMIT, () -> running("limited_app").size() == 1);
            assertThat(succeed("ps", "limited")).doesNotContain("Rejected");
            succeed("rm", "limited");
        }
    }

    @Test
    void anUnkillableContainerDelaysAnUpdateOnlyIfItMayWrite() throws IOException {
        assumeTrue(Files.isDirectory(FREEZER), "needs the cgroup v1 freezer, whose processes survive SIGKILL");
        var services = """
                plain: &app
                  image: %s
                  stop_grace_period: 1s
                  environment: [V=VERSION]
                  deploy: {update_config: {monitor: 1s}}
                writer: {<<: *app, volumes: ["data:/data"]}
                """.formatted(TestImages.IDLE);
        succeed(deploy("stuck", services.replace("VERSION", "1"), "--timeout=30s"));
        var plain = running("stuck_plain").getFirst();
        var writer = running("stuck_writer").getFirst();
        var frozen = new ArrayList<Path>();
        Installation.Running update;
        try {
            frozen.add(freezeChild(plain));
            frozen.add(freezeChild(writer));

            update = SHARED.host().start(deploy("stuck", services.replace("VERSION", "2"), "--timeout=100s"));

            Await.until(
                    "the update of plain continues",
                    LIMIT,
                    () -> running("stuck_plain").size() == 2);
            assertThat(SHARED.engine()
                            .client()
                            .inspectContainerCmd(plain)
                            .exec()
                            .getNetworkSettings()
                            .getNetworks())
                    .isEmpty();
            assertThat(running("stuck_writer")).containsExactly(writer);
            assertThat(succeed("ps", "--no-trunc", "stuck"))
                    .contains(
                            "to stop: cannot stop its container: it may still write to volume stuck_data",
                            "left on its node");
        } finally {
            for (var group : frozen) {
                thaw(group);
            }
        }
        var ended = SHARED.host().end(update);
        assertThat(ended.code()).as(ended.all()).isZero();
        assertThat(ended.all()).contains("cannot stop its container");
        succeed("rm", "stuck");
    }

    /** The container's first process cannot exit while its child is frozen, as it cannot on a dead NFS mount. */
    private static Path freezeChild(String container) throws IOException {
        long pid = Objects.requireNonNull(SHARED.engine()
                .client()
                .inspectContainerCmd(container)
                .exec()
                .getState()
                .getPidLong());
        var own = Files.readAllLines(Path.of("/proc/" + pid + "/cgroup")).stream()
                .filter(line -> line.contains(":freezer:") && line.contains(container))
                .findFirst()
                .orElseThrow();
        var group = Files.createDirectory(
                FREEZER.resolve(own.substring(own.indexOf(":/") + 2)).resolve("frozen"));
        var child = ProcessHandle.of(pid).orElseThrow().children().findFirst().orElseThrow();
        Files.writeString(group.resolve("cgroup.procs"), Long.toString(child.pid()));
        Files.writeString(group.resolve("freezer.state"), "FROZEN");
        return group;
    }

    /** The engine removes the group with the container's own. */
    private static void thaw(Path group) throws IOException {
        Files.writeString(group.resolve("freezer.state"), "THAWED");
    }

    @Test
    void logsAreRotatedUnlessConfiguredAndTheSettingRestartsNothing() throws IOException {
        var app = "{image: %s, deploy: {update_config: {monitor: 1s}}".formatted(TestImages.IDLE);
        assertThat(succeed("info")).contains("Log Rotation: true", "Image Cleanup: true");
        succeed("swarm", "update", "--log-rotation=false");
        assertThat(SHARED.host().query("doctor").all())
                .contains("swarm update --log-rotation")
                .doesNotContain("--image-cleanup");
        succeed(deploy("rotated", "old: " + app + "}", "--timeout=30s"));
        var old = running("rotated_old");

        succeed("swarm", "update", "--log-rotation");
        succeed(deploy(
                "rotated",
                "old: %s}\nnew: %s}\nown: %s, logging: {options: {max-size: 1g}}}".formatted(app, app, app),
                "--timeout=30s"));

        assertThat(running("rotated_old")).isEqualTo(old);
        assertThat(logOptions("rotated_old")).isEmpty();
        assertThat(logOptions("rotated_new")).isEqualTo(Map.of("max-size", "20m", "max-file", "5"));
        assertThat(logOptions("rotated_own")).isEqualTo(Map.of("max-size", "1g"));
        succeed("rm", "rotated");
    }

    private static Map<String, String> logOptions(String service) {
        return SHARED.engine()
                .client()
                .inspectContainerCmd(running(service).getFirst())
                .exec()
                .getHostConfig()
                .getLogConfig()
                .getConfig();
    }
}
