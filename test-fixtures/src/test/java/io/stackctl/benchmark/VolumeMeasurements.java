package io.stackctl.benchmark;

import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Member;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Compares {@code volume move} with {@code tar | tar} over plain TCP between the same two lab hosts. Run it with
 * {@code docs/benchmarks/run-volumes}.
 */
final class VolumeMeasurements {
    private static final int MEGABYTES = 2048;
    private static final int ROUNDS = 2;

    private final LabCluster cluster;
    private final Figures figures = new Figures();

    private VolumeMeasurements(LabCluster cluster) {
        this.cluster = cluster;
    }

    /** The argument is the results file. */
    public static void main(String[] arguments) throws IOException {
        try (var cluster = LabCluster.found(1, 2)) {
            var measurements = new VolumeMeasurements(cluster);
            measurements.measure();
            measurements.figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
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
        memory("before");
        for (int round = 0; round < ROUNDS; round++) {
            for (var target : List.of(cluster.member(1), cluster.member(3))) {
                var route = target == cluster.member(1) ? "worker to leader" : "worker to worker";
                tar(route, source, target);
                move(route, source, target);
            }
            memory("after " + (round + 1) * 2 + " moves");
        }
    }

    private void move(String route, Member source, Member target) {
        var manager = cluster.member(1);
        long begin = System.nanoTime();
        manager.good("volume", "move", "big", target.name());
        speed(route + ": volume move", begin);
        manager.good("volume", "move", "--use-existing", "big", source.name());
        manager.good("volume", "rm", "--node", target.name(), "big");
        target.host().run("sync");
    }

    /** Both programs get the socket itself, so no other process copies the data. */
    private void tar(String route, Member source, Member target) {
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
        speed(route + ": tar | tar", begin);
        target.host().run("sync -f " + copy);
        speed(route + ": tar | tar, then sync", begin);
        target.host().run("[ $(du -sm %1$s | cut -f1) -ge %2$d ]; rm -r %1$s; sync".formatted(copy, MEGABYTES));
    }

    private void speed(String name, long begin) {
        figures.add(name, "MiB/s", MEGABYTES * 1e9 / (System.nanoTime() - begin));
    }

    private void memory(String when) {
        for (var member : cluster.members()) {
            try {
                Files.readAllLines(Path.of("/proc/" + member.daemon().pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmHWM:"))
                        .forEach(line -> figures.add(
                                "peak memory of " + member.name() + " " + when,
                                "MiB",
                                Long.parseLong(line.replaceAll("\\D", "")) / 1024.0));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    private static Path data(Member member) {
        return member.host().directory().resolve("engine/volumes/big/_data");
    }
}
