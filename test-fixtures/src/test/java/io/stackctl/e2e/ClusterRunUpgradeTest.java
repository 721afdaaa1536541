package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code run} at each stage of an upgrade from a version that cannot attach to a one-off task. */
@Tag("cluster")
class ClusterRunUpgradeTest {

    @Test
    void oldDaemonsLoseNothingSilentlyAndTheOldCliKeepsWorking() throws IOException {
        Path old = FormerBuild.of(FormerBuild.FORMAT_8);
        try (var cluster = LabCluster.found(Lab.start(2), 1, old)) {
            Member manager = cluster.member(1);
            cluster.deployed(manager, "demo", """
                    services:
                      box:
                        image: %s
                        deploy: {placement: {constraints: [node.role == worker]}, update_config: {monitor: 1s}}
                    """.formatted(TestImages.IDLE));
            for (Member member : cluster.members()) {
                assertLimitedToText(manager);
                member.upgrade();
                Await.until(
                        "the node reports its new version",
                        LabCluster.LIMIT,
                        () -> manager.run("node", "ls", "--format", "{{.Hostname}} {{.Version}}")
                                .out()
                                .lines()
                                .anyMatch(line -> line.startsWith(member.name()) && !line.contains(" 1.0.0")));
            }
            assertThat(manager.runWith("rows", "run", "demo_box", "cat")).isEqualTo(new CliRun(0, "rows", ""));
            assertThat(HostScript.start(
                                    manager, old, "bin/stackctl run demo_box sh -c 'cat; echo text; exit 3' || echo $?")
                            .finish())
                    .isEqualTo("text\n3\n");
        }
    }

    private static void assertLimitedToText(Member manager) {
        CliRun text = manager.run("run", "demo_box", "sh", "-c", "cat; echo text; exit 3");
        assertThat(text.all()).startsWith("exit code 3\ntext\n").contains("too old to attach");
        CliRun binary = manager.run("run", "demo_box", "sh", "-c", "seq 1000 | gzip");
        assertThat(binary.code()).isEqualTo(1);
        assertThat(binary.err()).contains("binary output is corrupt");
        CliRun input = manager.runWith("rows", "run", "demo_box", "cat");
        assertThat(input.all()).contains("exit code 1", "was not started", "stackctl exec -i");
        assertThat(manager.runWith("rows", "exec", "-i", "demo_box", "cat").out())
                .isEqualTo("rows");
    }
}
