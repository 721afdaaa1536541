package io.stackctl.benchmark;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Compares {@code volume move} with {@code tar | tar} over plain TCP between the same two lab hosts. */
final class VolumeMeasurements {
    private static final int MEGABYTES = 1024;
    private static final int ROUNDS = 3;

    private final LabCluster cluster;
    private final ResultTable table;

    private VolumeMeasurements(LabCluster cluster, ResultTable table) {
        this.cluster = cluster;
        this.table = table;
    }

    static void measure(ResultTable table) {
        try (var cluster = LabCluster.found(1, 2)) {
            new VolumeMeasurements(cluster, table).measure();
        }
    }

    private void measure() {
        var source = cluster.member(2);
        source.host()
                .run("%s -H %s volume create big"
                        .formatted(
                                Commands.path("docker", "docker.io"),
                                source.host().engine().address()));
        // The size of PostgreSQL's WAL segments.
        source.host().run("cd %s; head -c %dM /dev/urandom | split -b 16M; sync".formatted(data(source), MEGABYTES));
        cluster.member(1).good("volume", "move", "--use-existing", "big", source.name());
        for (int round = 0; round < ROUNDS; round++) {
            tar(source, cluster.member(3));
            move(source, cluster.member(3));
        }
    }

    private void move(Member source, Member target) {
        var manager = cluster.member(1);
        long begin = System.nanoTime();
        manager.good("volume", "move", "big", target.name());
        speed("`volume move`", begin);
        manager.good("volume", "move", "--use-existing", "big", source.name());
        manager.good("volume", "rm", "--node", target.name(), "big");
        target.host().run("sync");
    }

    /** Both programs get the socket itself, so no other process copies the data. */
    private void tar(Member source, Member target) {
        var copy = target.host().directory().resolve("copy");
        target.host().run("mkdir " + copy);
        var receiver = target.host()
                .start(
                        List.of(
                                Commands.path("busybox", "busybox-static"),
                                "nc",
                                "-l",
                                "-p",
                                "9000",
                                "-e",
                                "/usr/bin/tar",
                                "-C",
                                copy.toString(),
                                "-xf",
                                "-"),
                        Map.of(),
                        target.host().directory().resolve("tar.log"));
        target.host().run("until ss -ltn | grep -q :9000; do sleep 0.05; done");
        long begin = System.nanoTime();
        source.host()
                .run("bash -c 'tar -C %s -cf - . > /dev/tcp/%s/9000'"
                        .formatted(data(source), target.host().address()));
        Await.until("tar has exited", LabCluster.LIMIT, () -> !receiver.alive());
        target.host().run("sync -f " + copy);
        speed("`tar` over TCP, then `sync`", begin);
        target.host().run("[ $(du -sm %1$s | cut -f1) -ge %2$d ]; rm -r %1$s; sync".formatted(copy, MEGABYTES));
    }

    private void speed(String name, long begin) {
        table.add("Copying a volume between two workers", name, "MiB/s", MEGABYTES * 1e9 / (System.nanoTime() - begin));
    }

    private static Path data(Member member) {
        return member.host().directory().resolve("engine/volumes/big/_data");
    }
}
