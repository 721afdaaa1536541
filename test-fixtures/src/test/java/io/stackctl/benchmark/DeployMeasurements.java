package io.stackctl.benchmark;

import io.stackctl.e2e.Installation;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.agent.EngineBaseline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures the CLI, the daemon and a dedicated engine end to end. Run it with {@code docs/benchmarks/run-deploy}; the
 * results are in {@code docs/benchmarks.md}.
 */
final class DeployMeasurements {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int REPLICAS = 50;
    private static final int PORT = 18_731;
    private static final String STACK = """
            version: "3.8"
            services:
              web:
                image: %s
                deploy: {replicas: %d}
            """.formatted(TestImages.IDLE, REPLICAS);
    private static final String PUBLISHED = """
            services:
              web:
                image: %s
                ports: ["127.0.0.1:%d:80"]
                deploy: {replicas: 2}
            """.formatted(TestImages.ECHO, PORT);

    private final Figures figures = new Figures();
    private final Path root;

    private DeployMeasurements(Path root) {
        this.root = root;
    }

    /** Arguments: the results file, then the parts to run (default: all). */
    public static void main(String[] arguments) throws Exception {
        var parts = arguments.length > 1
                ? List.of(arguments).subList(1, arguments.length)
                : List.of("replicas", "peer", "commands", "memory", "restart");
        var measurements = new DeployMeasurements(Files.createTempDirectory("road"));
        try {
            measurements.replicas(parts);
            measurements.daemon(parts);
        } finally {
            measurements.figures.write(Path.of(arguments[0]));
        }
        System.exit(0);
    }

    /** Alternates between two methods of starting 50 replicas, so that load on the host affects both. */
    private void replicas(List<String> parts) throws Exception {
        try (var engine = TestEngine.start(EngineOptions.plain())) {
            for (int round = 0; round < (parts.contains("replicas") ? 4 : 0); round++) {
                boolean counted = round > 0;
                try (var loop = new EngineBaseline(engine.host(), Files.createTempDirectory(root, "loop"))) {
                    var profile = new CpuProfile(List.of());
                    var took = loop.start(REPLICAS, TestImages.IDLE);
                    if (counted) {
                        profile.into(figures, "50 replicas: plain loop");
                    }
                    count(counted, "50 replicas: plain loop", took);
                }
                ours(engine, counted);
            }
            if (parts.contains("peer")) {
                peer(engine);
            }
        }
    }

    private void ours(TestEngine engine, boolean counted) throws Exception {
        try (var host = Installation.founded(root, engine.host())) {
            host.write("stack.yml", STACK);
            try (var starts = new ContainerStarts(engine.host(), REPLICAS)) {
                var profile = new CpuProfile(List.of(host.pid()));
                long begin = System.nanoTime();
                var deploy = host.start("deploy", "--detach", "-c", "stack.yml", "demo");
                require(host.end(deploy));
                count(counted, "50 replicas: stackctl deploy to the last start", starts.await(begin));
                if (counted) {
                    profile.into(figures, "50 replicas: stackctl deploy");
                }
                count(counted, "50 replicas: stackctl, first create to the last start", starts.sinceFirstCreate());
            }
            long begin = System.nanoTime();
            host.run("rm", "demo");
            count(counted, "50 replicas: stackctl rm", Duration.ofNanos(System.nanoTime() - begin));
        }
    }

    private void peer(TestEngine engine) throws Exception {
        var file = Files.writeString(Files.createTempDirectory(root, "peer").resolve("stack.yml"), STACK);
        for (int round = 0; round < 4; round++) {
            boolean counted = round > 0;
            try (var peer = new SwarmBaseline(engine);
                    var starts = new ContainerStarts(engine.host(), REPLICAS)) {
                long begin = System.nanoTime();
                peer.docker("stack", "deploy", "--detach=true", "-c", file.toString(), "demo");
                count(counted, "50 replicas: docker stack deploy to the last start", starts.await(begin));
                count(counted, "50 replicas: docker, first create to the last start", starts.sinceFirstCreate());
            }
        }
    }

    private void daemon(List<String> parts) throws Exception {
        try (var engine = TestEngine.start(EngineOptions.withLiveRestore())) {
            if (parts.contains("memory")) {
                memory(engine);
            }
            if (parts.contains("commands")) {
                commands(engine);
            }
            if (parts.contains("restart")) {
                restart(engine);
            }
        }
    }

    private void memory(TestEngine engine) throws Exception {
        var options = Map.of("STACKD_JAVA_OPTIONS", "-XX:NativeMemoryTracking=summary");
        try (var host = Installation.founded(root, engine.host(), options)) {
            TimeUnit.SECONDS.sleep(10);
            new DaemonMemory(host.pid()).into(figures, "daemon idle");
            host.write("stack.yml", STACK);
            require(host.run("deploy", "-c", "stack.yml", "demo"));
            new DaemonMemory(host.pid()).into(figures, "daemon just after 50 tasks started");
            TimeUnit.SECONDS.sleep(20);
            new DaemonMemory(host.pid()).into(figures, "daemon with 50 tasks");
            host.run("rm", "demo");
        }
    }

    private void commands(TestEngine engine) throws Exception {
        try (var host = Installation.founded(root, engine.host())) {
            host.write("stack.yml", PUBLISHED);
            require(host.run("deploy", "-c", "stack.yml", "demo"));
            for (int round = 0; round < 11; round++) {
                boolean counted = round > 0;
                timed(host, counted, "wall: stackctl --version", "--version");
                timed(host, counted, "wall: stackctl config", "config", "-c", "stack.yml");
                timed(host, counted, "wall: stackctl ps", "ps", "demo");
                timed(host, counted, "wall: stackctl diff, unchanged", "diff", "-c", "stack.yml", "demo");
                timed(host, counted, "wall: stackctl deploy, unchanged", "deploy", "-c", "stack.yml", "demo");
            }
            host.run("rm", "demo");
        }
    }

    private void timed(Installation host, boolean counted, String name, String... command) {
        long begin = System.nanoTime();
        require(host.run(command));
        count(counted, name, Duration.ofNanos(System.nanoTime() - begin));
    }

    private void restart(TestEngine engine) throws Exception {
        try (var host = Installation.founded(root, engine.host())) {
            host.write("stack.yml", PUBLISHED);
            require(host.run("deploy", "-c", "stack.yml", "demo"));
            for (int round = 0; round < 11; round++) {
                host.killDaemon();
                long begin = System.nanoTime();
                host.restartDaemon();
                Await.until("the port responds", LIMIT, DeployMeasurements::responds);
                count(
                        round > 0,
                        "kill -9: start of the daemon to a served port",
                        Duration.ofNanos(System.nanoTime() - begin));
                host.awaitDaemon();
                count(
                        round > 0,
                        "kill -9: start of the daemon to an answered `info`",
                        Duration.ofNanos(System.nanoTime() - begin));
            }
            host.run("rm", "demo");
        }
    }

    private static boolean responds() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT), 200);
            socket.setSoTimeout(1000);
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return socket.getInputStream().read() == 'H';
        } catch (IOException notYet) {
            return false;
        }
    }

    private static void require(Installation.Ended ended) {
        if (ended.code() != 0) {
            throw new IllegalStateException(ended.all());
        }
    }

    private void count(boolean counted, String name, Duration took) {
        if (counted) {
            figures.add(name, took);
        }
    }
}
