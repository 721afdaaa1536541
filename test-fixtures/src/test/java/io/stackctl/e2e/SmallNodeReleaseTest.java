package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daemon and the containers share a cgroup with 512 MiB and no swap. The engine runs outside it. */
@Tag("cluster")
class SmallNodeReleaseTest {
    /** Starts the daemon in that cgroup, and shows it the cgroup as the root, as a container would. */
    private static String launcher(Lab lab) {
        return """
            #!/bin/sh -e
            root=/sys/fs/cgroup
            [ ! -d $root/memory ] || root=$root/memory
            group=$root/%s
            mkdir -p $group/daemon
            if [ -e $group/memory.max ]; then
              echo 512M > $group/memory.max
              [ ! -e $group/memory.swap.max ] || echo 0 > $group/memory.swap.max
            else
              echo 512M > $group/memory.limit_in_bytes
              echo 0 > $group/memory.swappiness
            fi
            echo 0 > $group/daemon/cgroup.procs
            # The engine must see the file systems that the daemon mounts for its tasks.
            private='%s/run-private'
            mkdir -p "$private"
            mount --bind --make-shared "$private" "$private"
            exec unshare --mount --propagation unchanged sh -ec 'mount --bind "$1" "$2"; shift 2; exec "$@"' sh $group $root '%s' "$@"
            """.formatted(
                lab.controlGroup(), lab.hosts().getFirst().directory(), Member.STACKCTL.resolveSibling("stackd"));
    }

    @Test
    void onlyTheServiceWhoseSecondCopyFitsStartsFirst(@TempDir Path tree) throws IOException {
        Path launcher = Files.createDirectory(tree.resolve("bin")).resolve("stackd");
        Lab lab = Lab.start(1);
        Files.writeString(launcher, launcher(lab));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        try (LabCluster cluster = LabCluster.found(lab, 1, tree)) {
            Member node = cluster.member(1);
            cluster.deployed(node, "s", stack(1));
            String next = node.write("next.yml", stack(2)).toString();
            Await.until(
                    "the node has measured its memory",
                    LabCluster.LIMIT,
                    () -> node.run("diff", "-c", next, "s").all().contains("lacks the memory"));

            assertThat(node.run("diff", "-c", next, "s").all())
                    .contains(
                            "stop-first by default, because its node lacks the memory for a second copy",
                            "start-first by default, because it has clients");

            ContainerHistory history = ContainerHistory.fromNow(node);
            var release = cluster.deploy(node, "s", stack(2));

            assertThat(release.code()).as(release.all()).isZero();
            assertThat(release.all())
                    .contains("large is down until its new task is ready")
                    .doesNotContain("small is down");
            assertThat(history.of("s_large")).containsExactly("die", "start");
            assertThat(history.of("s_small")).containsExactly("start", "die");
        }
    }

    /** {@code dd} keeps its buffer of 220 MiB, because nothing reads the rest of its output. */
    private static String stack(int version) {
        return """
                services:
                  large:
                    image: %1$s
                    command: [sh, -c, 'dd if=/dev/zero bs=220M count=1 | { head -c 1 >/dev/null; echo-server; }']
                    init: true
                    environment: {VERSION: "%2$d"}
                    ports: ["8090:80"]
                  small:
                    image: %1$s
                    environment: {VERSION: "%2$d"}
                    ports: ["8091:80"]
                """.formatted(TestImages.ECHO, version);
    }
}
