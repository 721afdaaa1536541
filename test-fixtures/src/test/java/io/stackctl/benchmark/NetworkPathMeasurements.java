package io.stackctl.benchmark;

import com.github.dockerjava.api.model.Container;
import io.stackctl.e2e.LabCluster;
import io.stackctl.e2e.Load;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Measures requests to a task on another node over every network path: from a container to the task's address and the
 * virtual IP, and from outside to published ports. The paths are interleaved, so that load on the host affects all of
 * them.
 */
final class NetworkPathMeasurements {
    /** The rounds are short, because the host's speed varies within a minute. */
    private static final int ROUNDS = 17;

    private static final int SECONDS = 1;
    private static final int CLIENTS = 16;
    private static final String DIRECT = "directly";

    private static final Path SERVER =
            Path.of("src/test/resources/benchmark/server.pl").toAbsolutePath();

    /** The server is a program of this host, bind-mounted into the container. */
    private static final String STACK = """
            services:
              web:
                image: %1$s
                command: [%2$s, /server.pl]
                volumes: ["/usr:/usr:ro", "/lib:/lib:ro", "/lib64:/lib64:ro", "%3$s:/server.pl:ro"]
                ports:
                  - "8080:80"
                  - {target: 80, published: 8081, mode: host}
                deploy: {placement: {constraints: [node.hostname == host5]}}
              client:
                image: %1$s
                stop_grace_period: 1s
                deploy: {placement: {constraints: [node.hostname == host4]}}
            """.formatted(TestImages.IDLE, Commands.path("perl", "perl-base"), SERVER);

    private static final Pattern KEPT =
            Pattern.compile("(?s) 50%\\s+(\\S+)\\s.* 99%\\s+(\\S+)\\s.*Requests/sec:\\s+(\\S+)");
    private static final Pattern NEW = Pattern.compile(
            "(?s)Failed requests:\\s+(\\d+).*Requests per second:\\s+(\\S+).*\n50,(\\S+)\n.*\n99,(\\S+)");

    private final LabCluster cluster;
    private final Figures figures;
    private final Path directory;

    private record Answers(double perSecond, double median, double slow) {}

    NetworkPathMeasurements(LabCluster cluster, Figures figures) throws IOException {
        this.cluster = cluster;
        this.figures = figures;
        this.directory = Files.createTempDirectory("ways");
    }

    void measure() throws IOException {
        cluster.deployed(cluster.member(1), "demo", STACK);
        var server = cluster.member(5).host();
        var client = cluster.member(4).host();
        var task = container(server, "demo_web");
        var address = Objects.requireNonNull(task.getNetworkSettings()).getNetworks().values().stream()
                .map(network -> network.getIpAddress())
                .findFirst()
                .orElseThrow();
        var proxy = server.start(
                List.of(
                        "/bin/sh",
                        "-c",
                        // docker-proxy reports readiness to the engine on this file descriptor.
                        "exec 3>/dev/null; exec %s -proto tcp -host-ip 0.0.0.0 -host-port 8082 -container-ip %s -container-port 80"
                                .formatted(Commands.path("docker-proxy", "docker.io"), address)),
                Map.of(),
                directory.resolve("proxy"));
        var inside = container(client, "demo_client").getId();
        long process = Objects.requireNonNull(client.engine()
                .client()
                .inspectContainerCmd(inside)
                .exec()
                .getState()
                .getPidLong());
        Client container = line -> in(client, process, line);
        Client outside = line -> String.join("\n", cluster.lab().fabric().outside(line));
        var paths = new LinkedHashMap<String, Way>();
        paths.put(DIRECT, new Way(container, address + ":80"));
        paths.put("by service address", new Way(container, serviceAddress(client, inside) + ":80"));
        paths.put(
                "by the port of a third machine",
                new Way(outside, cluster.member(3).host().address() + ":8080"));
        paths.put("by the engine's own port", new Way(outside, server.address() + ":8081"));
        paths.put("by the engine's own proxy", new Way(outside, server.address() + ":8082"));
        for (int round = 0; round <= ROUNDS; round++) {
            compare(paths, this::kept, "kept connections", round > 0);
            compare(paths, this::fresh, "new connections", round > 0);
        }
        proxy.kill();
    }

    /** Runs a shell command somewhere and returns its output. */
    private interface Client {
        String run(String line) throws IOException;
    }

    private record Way(Client client, String address) {}

    private interface Load {
        Answers by(Way path) throws IOException;
    }

    private void compare(SequencedMap<String, Way> paths, Load load, String kind, boolean counted) throws IOException {
        double direct = 0;
        for (var path : paths.entrySet()) {
            var responses = load.by(path.getValue());
            direct = path.getKey().equals(DIRECT) ? responses.perSecond : direct;
            if (counted) {
                var name = kind + ", " + path.getKey();
                figures.add(name, "1/s", responses.perSecond);
                figures.add(name + ": of direct", "%", 100 * responses.perSecond / direct);
                figures.add(name + ": p50", "us", responses.median);
                figures.add(name + ": p99", "us", responses.slow);
            }
        }
    }

    private Answers kept(Way path) throws IOException {
        var wrk = Commands.path("wrk", "wrk");
        var output =
                path.client.run("%s -t1 -c%d -d%d --latency http://%s/".formatted(wrk, CLIENTS, SECONDS, path.address));
        var found = KEPT.matcher(output);
        if (!found.find() || output.contains("Socket errors") || output.contains("Non-2xx")) {
            throw new IllegalStateException(path.address + " did not respond to every request:\n" + output);
        }
        return new Answers(Double.parseDouble(found.group(3)), micros(found.group(1)), micros(found.group(2)));
    }

    /** Parses a duration in wrk's format. */
    private static double micros(String text) {
        var number = Double.parseDouble(text.replaceAll("[a-z]+$", ""));
        return text.endsWith("us") ? number : text.endsWith("ms") ? number * 1e3 : number * 1e6;
    }

    /** Uses ab, because wrk excludes the connection time. */
    private Answers fresh(Way path) throws IOException {
        var ab = Commands.path("ab", "apache2-utils");
        var times = directory.resolve("times");
        var output = path.client.run("%1$s -q -t %2$d -n 1000000 -c %3$d -e %4$s http://%5$s/ && cat %4$s"
                .formatted(ab, SECONDS, CLIENTS, times, path.address));
        var found = NEW.matcher(output);
        if (!found.find() || !found.group(1).equals("0")) {
            throw new IllegalStateException(path.address + " did not respond to every request:\n" + output);
        }
        return new Answers(
                Double.parseDouble(found.group(2)),
                1e3 * Double.parseDouble(found.group(3)),
                1e3 * Double.parseDouble(found.group(4)));
    }

    /** Runs a shell command of this host in a container's network namespace and returns its output. */
    private String in(Host host, long container, String line) throws IOException {
        var output = Files.createTempFile(directory, "said", "");
        var process = host.start(
                List.of(
                        Commands.path("nsenter", "util-linux"),
                        "--net=/proc/" + container + "/ns/net",
                        "/bin/sh",
                        "-c",
                        line),
                Map.of(),
                output);
        Await.until("the command has exited: " + line, LabCluster.LIMIT, () -> !process.alive());
        return Files.readString(output);
    }

    private static Container container(Host host, String service) {
        return host.engine().containers().stream()
                .filter(container -> container.getLabels().containsValue(service))
                .findFirst()
                .orElseThrow();
    }

    /** The virtual IP, as resolved inside the client container. */
    private static String serviceAddress(Host host, String container) {
        return Commands.output(
                        Commands.path("docker", "docker.io"),
                        "-H",
                        host.engine().address(),
                        "exec",
                        container,
                        "nslookup",
                        "web")
                .stream()
                .filter(line -> line.matches("Address: [0-9.]+"))
                .map(line -> line.substring("Address: ".length()))
                .findFirst()
                .orElseThrow();
    }
}
