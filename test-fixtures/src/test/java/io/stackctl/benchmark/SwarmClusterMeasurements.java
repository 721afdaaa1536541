package io.stackctl.benchmark;

import static io.stackctl.benchmark.Benchmark.SWARM;
import static io.stackctl.benchmark.ClusterMeasurements.ROUNDS;

import io.stackctl.e2e.LabCluster;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Swarm mode on lab hosts, driven by the Docker CLI, as the baseline for comparisons. */
final class SwarmClusterMeasurements implements AutoCloseable {
    private static final Duration LIMIT = LabCluster.LIMIT;
    private static final int MANAGERS = 3;
    private static final int TASKS = 5;

    private final Lab lab;
    private final ResultTable table;

    SwarmClusterMeasurements(int hosts, ResultTable table) {
        // Swarm mode is incompatible with live-restore.
        this.lab = Lab.start(hosts, List.of());
        this.table = table;
    }

    static void measure(ResultTable table) throws Exception {
        try (var cluster = new SwarmClusterMeasurements(MANAGERS + 2, table)) {
            cluster.found();
            for (int round = 0; round < ROUNDS; round++) {
                cluster.loss(round);
            }
            for (int round = 0; round < ROUNDS; round++) {
                cluster.election(round);
            }
        }
    }

    Lab lab() {
        return lab;
    }

    private Host host(int number) {
        return lab.hosts().get(number - 1);
    }

    void found() throws Exception {
        docker(host(1), "swarm", "init", "--advertise-addr", host(1).address());
        for (int number = 2; number <= lab.hosts().size(); number++) {
            var role = number <= MANAGERS ? "manager" : "worker";
            var token = docker(host(1), "swarm", "join-token", "-q", role).strip();
            docker(
                    host(number),
                    "swarm",
                    "join",
                    "--token",
                    token,
                    "--advertise-addr",
                    host(number).address(),
                    host(1).address() + ":2377");
        }
        awaitReady();
    }

    private void awaitReady() {
        Await.until(
                "the swarm's nodes are ready",
                LIMIT,
                () -> ready(host(1)) == lab.hosts().size());
    }

    private long ready(Host requested) {
        try {
            return docker(requested, "node", "ls", "--format", "{{.Status}}")
                    .lines()
                    .filter("Ready"::equals)
                    .count();
        } catch (IOException | IllegalStateException notNow) {
            return 0;
        }
    }

    Path leaderSocket() throws IOException {
        return Path.of(URI.create(leader().engine().address()).getPath());
    }

    private void loss(int round) throws Exception {
        var service = "web" + round;
        docker(host(1), "node", "update", "--label-add", "pool=a", "host5");
        docker(
                host(1),
                "service",
                "create",
                "--detach",
                "--no-resolve-image",
                "--name",
                service,
                "--replicas",
                Integer.toString(TASKS),
                "--constraint",
                "node.labels.pool==a",
                TestImages.IDLE);
        Await.until("the swarm's tasks run", LIMIT, () -> containers(host(5)) == TASKS);
        docker(host(1), "node", "update", "--label-add", "pool=a", "host4");
        try (var starts = new ContainerStarts(host(4).engine().address(), TASKS)) {
            long begin = System.nanoTime();
            host(5).powerOff();
            table.add(ClusterMeasurements.WORKER_LOSS, SWARM, starts.await(begin));
        }
        docker(host(1), "service", "rm", service);
        docker(host(1), "node", "update", "--label-rm", "pool", "host4");
        host(5).powerOn();
        host(5).engine().start();
        host(5).engine().awaitResponse();
        awaitReady();
        Await.until("the swarm's tasks are gone", LIMIT, () -> containers(host(4)) + containers(host(5)) == 0);
    }

    private static int containers(Host host) {
        return host.engine().containers().size();
    }

    private void election(int round) throws Exception {
        var leader = leader();
        var other = lab.hosts().stream()
                .limit(MANAGERS)
                .filter(host -> host != leader)
                .findFirst()
                .orElseThrow();
        var content = Files.writeString(other.directory().resolve("content"), "x");
        leader.engine().kill();
        long begin = System.nanoTime();
        Await.until("the swarm accepts a write", LIMIT, () -> {
            try {
                docker(other, "config", "create", "election-" + round + "-" + System.nanoTime(), content.toString());
                return true;
            } catch (IOException | IllegalStateException notYet) {
                return false;
            }
        });
        table.addSince(ClusterMeasurements.LEADER_LOSS, SWARM, begin);
        leader.engine().start();
        leader.engine().awaitResponse();
        awaitReady();
    }

    private Host leader() throws IOException {
        var lines = docker(host(1), "node", "ls", "--format", "{{.Hostname}} {{.ManagerStatus}}");
        return lab.hosts().stream()
                .filter(host -> lines.contains(host.name() + " Leader"))
                .findFirst()
                .orElseThrow();
    }

    private static String docker(Host host, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of("docker", "-H", host.engine().address()));
        command.addAll(List.of(arguments));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        try {
            if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IllegalStateException(String.join(" ", command) + "\n" + output);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return output;
    }

    @Override
    public void close() {
        lab.close();
    }
}
