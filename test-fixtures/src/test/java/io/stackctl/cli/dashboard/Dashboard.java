package io.stackctl.cli.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.ProcessRun;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.node.agent.ProcessCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

/** A dashboard for a single-node cluster with a fake engine and a stack named demo. */
final class Dashboard implements AutoCloseable {
    private final Path folder;
    private final ProcessCluster cluster;
    private final ClusterClient client;
    private final DashboardServer server;

    Dashboard(Path folder) throws Exception {
        this.folder = folder;
        cluster = new ProcessCluster(folder);
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
        client = ClusterClient.over(cluster.channel());
        server = DashboardServer.start(0, client, InstantSource.system(), line -> {
            var run = ProcessRun.of(cluster, line.toArray(String[]::new));
            return new DashboardServer.CommandLines.Result(run.code(), run.out() + run.err());
        });
        deploy("app:1", 2);
    }

    /** Deploys the stack's {@code web} service with the given image. */
    void deploy(String image, int replicas) throws IOException {
        var file = folder.resolve("docker-compose.yml");
        Files.writeString(file, """
                services:
                  web:
                    image: %s
                    deploy: {replicas: %d, update_config: {monitor: 1ms}}
                """.formatted(image, replicas));
        good("deploy", "--resolve-image", "never", "-c", file.toString(), "demo");
    }

    void good(String... line) {
        var run = ProcessRun.of(cluster, line);
        assertThat(run.code()).as(String.join(" ", line) + "\n" + run.err()).isZero();
    }

    ProcessCluster cluster() {
        return cluster;
    }

    URI address() {
        return URI.create(server.address());
    }

    @Override
    public void close() {
        server.close();
        client.close();
        cluster.close();
    }
}
