package io.stackctl.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.DockerTool;
import io.stackctl.e2e.Installation;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.node.store.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Pushes and deploys a small and a 2 GiB image, from one engine to a node with another. Run it with
 * {@code docs/benchmarks/run-images}.
 */
final class ImageMeasurements {
    private static final String IMAGE = "measured:1";

    private final DockerTool client;
    private final Installation node;
    private final Figures figures = new Figures();

    private ImageMeasurements(DockerTool client, Installation node) {
        this.client = client;
        this.node = node;
    }

    /** The argument is the results file. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var root = Files.createTempDirectory("images");
        try (var client = TestEngine.start();
                var engine = TestEngine.start();
                var node = Installation.founded(root, engine.host())) {
            var measurements = new ImageMeasurements(new DockerTool(client.socket(), root), node);
            measurements.measure("64 MiB", 64);
            measurements.measure("2 GiB", 2048);
            measurements.figures.write(Path.of(arguments[0]));
        }
        DurableFiles.remove(root);
        System.exit(0);
    }

    private void measure(String label, int mebibytes) throws IOException, InterruptedException {
        commit(TestImages.BOX, "base:1", "dd if=/dev/urandom of=/data bs=1M count=" + mebibytes);
        commit("base:1", IMAGE, "echo 1 >/version");
        release(label + ", first", "sent ");
        if (mebibytes < 1024) {
            commit("base:1", IMAGE, "echo 2 >/version");
            release(label + ", one line changed", "sent 1 of 3 layers");
        }
        release(label + ", unchanged", "sent 0 of 3 layers");
        figures.add(label + ": peak RSS of the daemon", "MiB", peak(node.pid()));
    }

    private void commit(String from, String name, String command) {
        client.good("run", "--name", "build", "--network", "none", from, "sh", "-c", command);
        client.good("commit", "build", name);
        client.good("rm", "build");
    }

    private void release(String label, String expected) throws IOException, InterruptedException {
        var file = node.write("stack.yml", """
                services:
                  web:
                    image: %s
                    command: ["sleep", "1000000"]
                    stop_grace_period: 0s
                    deploy: {update_config: {monitor: 0.1s}}
                """.formatted(IMAGE));
        long begin = System.nanoTime();
        var output = file.resolveSibling("push.log");
        var builder = new ProcessBuilder(node.command("image", "push", IMAGE))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(Map.of("DOCKER_HOST", "unix://" + client.socket()));
        var push = builder.start();
        double memory = 0;
        while (!push.waitFor(50, TimeUnit.MILLISECONDS)) {
            memory = Math.max(memory, peak(push.pid()));
        }
        assertThat(output).content().contains(expected);
        figures.add(label + ": push", Duration.ofNanos(System.nanoTime() - begin));
        var deployed = node.query("deploy", "-c", file.toString(), "shop");
        assertThat(deployed.code()).as(deployed.all()).isZero();
        figures.add(label + ": push and deploy", Duration.ofNanos(System.nanoTime() - begin));
        figures.add(label + ": peak RSS of the client", "MiB", memory);
    }

    /** Returns 0 for a process that has exited. */
    private static double peak(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("VmHWM:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                    .sum();
        } catch (IOException _) {
            return 0;
        }
    }
}
