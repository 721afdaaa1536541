package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standby stays current at each stage of an upgrade, whichever of its two nodes is newer. */
@Tag("cluster")
class StandbyUpgradeTest {
    private static final String STACK = """
            services:
              app:
                image: %s
                command: [sh, -c, 'while :; do echo >>/data/n; usleep 100000; done']
                x-drain: 0s
                stop_grace_period: 0s
                volumes: [data:/data]
                deploy: {update_config: {monitor: 1ms}}
            volumes:
              data: {x-standby: {interval: 5s, lease: false}}
            """.formatted(TestImages.BOX);

    @Test
    void copiesContinueBetweenNodesOfBothVersions() throws IOException {
        try (var cluster = LabCluster.found(Lab.start(3), 1, FormerBuild.of(FormerBuild.PREVIOUS))) {
            Member manager = cluster.member(1);
            Member source = cluster.member(2);
            Member target = cluster.member(3);
            setAvailability(manager, manager, "pause");
            setAvailability(manager, target, "pause");
            cluster.deployed(manager, "s", STACK);
            source.host().run("cd " + volume(source) + "; truncate -s 1M sparse; printf AAAAAAAA >table");
            setAvailability(manager, target, "active");
            Path store = store(cluster, target);
            awaitCopies(store, "AAAAAAAA");

            manager.upgrade();
            source.host().run("cd " + volume(source) + "; printf BBBBBBBB >table");
            awaitCopies(store, "BBBBBBBB");
            target.upgrade();
            source.host().run("cd " + volume(source) + "; printf AAAAAAAA >table");
            awaitCopies(store, "AAAAAAAA");

            // From here on, the upgraded node sends to the old one.
            manager.good("volume", "move", "s_data", target.name(), "--accept", "downtime:s_data");
            assertThat(volume(target).resolve("table")).hasContent("AAAAAAAA");
            awaitCopies(store(cluster, source), "AAAAAAAA");
            target.host().run("cd " + volume(target) + "; truncate -s 1 table; truncate -s 8 table");
            awaitCopies(store(cluster, source), "A" + "\0".repeat(7));
        }
    }

    private static void setAvailability(Member manager, Member node, String availability) {
        manager.good("node", "update", "--availability", availability, node.name());
    }

    private static void awaitCopies(Path store, String content) {
        Await.until(
                "both directories of the standby have the content",
                LabCluster.LIMIT,
                () -> has(store.resolve("a"), content) && has(store.resolve("b"), content));
    }

    private static boolean has(Path copy, String content) {
        try {
            return Files.readString(copy.resolve("data/table")).equals(content) && Files.exists(copy.resolve("seal"));
        } catch (IOException _) {
            return false;
        }
    }

    private static Path store(LabCluster cluster, Member node) {
        return node.host()
                .directory()
                .resolve("engine/stackctl-standby/"
                        + cluster.node(cluster.member(1), node).id() + "/s_data");
    }

    private static Path volume(Member node) {
        return node.host().directory().resolve("engine/volumes/s_data/_data");
    }
}
