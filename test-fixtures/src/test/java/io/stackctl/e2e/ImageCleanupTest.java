package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.engine.ScriptedRegistry;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.docker.image.PulledImages;
import io.stackctl.node.image.agent.ImageCleanup;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Which images a node that is low on disk space removes from a real engine. */
@Tag("e2e")
@Timeout(600)
class ImageCleanupTest {
    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    private static void pull(Images images, String reference) throws RuntimeFailure, InterruptedException {
        var update = new Semaphore(0);
        var pull = images.pull(AssignmentBuilder.task("t").build(), reference, Optional.empty(), update::release);
        while (!pull.done()) {
            update.acquire();
        }
    }

    @Test
    void onlyImagesThatTheNodePulledAndNothingUsesAreRemovedOldestFirst(@TempDir Path directory) throws Exception {
        var docker = SHARED.engine().client();
        try (var registry = ScriptedRegistry.start();
                var runtime = new DockerRuntime(
                        URI.create(SHARED.engine().host()), new Owner(new ClusterId("c"), new NodeId("n")))) {
            var host = registry.host() + "/";
            var emptyArchive = new byte[1024];
            var pinned = host + "pinned:1@" + registry.hasImage("pinned", "1", emptyArchive);
            var retained = host + "retained@" + registry.hasImage("retained", "1", emptyArchive);
            List.of("manual", "retagged", "running", "moved")
                    .forEach(name -> registry.hasImage(name, "1", emptyArchive));
            runtime.pull(host + "by-digest@" + registry.hasImage("by-digest", "1", emptyArchive), Optional.empty());
            var images = new Images(runtime);
            images.pulled().persistTo(directory.resolve("pulled"));
            runtime.pull(host + "manual:1", Optional.empty());
            for (var name : List.of("manual", "by-digest", "retained", "retagged", "running")) {
                pull(images, host + name + ":1");
            }
            pull(images, pinned);
            pull(images, host + "moved:1");
            var superseded = runtime.image(host + "moved:1").orElseThrow().id();
            registry.hasImage("moved", "1", new byte[2048]);
            pull(images, host + "moved:1");
            docker.tagImageCmd(host + "retagged:1", "operators/copy", "1").exec();
            var container = docker.createContainerCmd(host + "running:1").exec().getId();
            var afterRestart = new PulledImages();
            afterRestart.persistTo(directory.resolve("pulled"));
            var lacking = new AtomicInteger(0);
            var cleanup = new ImageCleanup(
                    runtime,
                    runtime.images().orElseThrow(),
                    afterRestart,
                    _ -> List.of(retained, "Not Valid"),
                    () -> lacking.getAndDecrement() > 0);

            cleanup.removeUnused();
            assertThat(runtime.hasImage(pinned)).as("with enough space").isTrue();

            lacking.set(1);
            cleanup.removeUnused();
            assertThat(runtime.hasImage(pinned)).isFalse();
            assertThat(runtime.hasImage(superseded))
                    .as("once there is enough space again")
                    .isTrue();

            lacking.set(100);
            cleanup.removeUnused();
            assertThat(runtime.hasImage(superseded)).isFalse();
            assertThat(runtime.hasImage(host + "moved:1")).isFalse();
            for (var name : List.of("manual", "by-digest", "retained", "retagged", "running")) {
                assertThat(runtime.hasImage(host + name + ":1")).as(name).isTrue();
            }
            runtime.remove(container);
        }
    }
}
