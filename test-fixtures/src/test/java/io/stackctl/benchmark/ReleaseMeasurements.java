package io.stackctl.benchmark;

import com.github.dockerjava.api.model.ServiceUpdateState;
import io.stackctl.e2e.Installation;
import io.stackctl.e2e.Load;
import io.stackctl.e2e.SwarmBaseline;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.EngineOptions;
import io.stackctl.fixtures.engine.TestEngine;
import io.stackctl.fixtures.engine.TestImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Times a release with default settings on stackctl, swarm mode and Compose, which take turns on one engine. */
record ReleaseMeasurements(TestEngine engine, Installation host, SwarmBaseline swarm, Path root) {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int REPLICAS = 3;

    private enum Tool {
        STACKCTL(Benchmark.STACKCTL),
        SWARM(Benchmark.SWARM),
        COMPOSE("Compose");

        private final String column;

        Tool(String column) {
            this.column = column;
        }
    }

    /** A tool's copy of the application, with the client that calls it by name. */
    private record Site(Tool tool, String name, Load client) {}

    static void measure(ResultTable table) throws IOException {
        var root = Files.createTempDirectory("releases");
        // stackctl must stop first, or it would replace the containers that leaving the swarm clears away.
        try (var engine = TestEngine.start(EngineOptions.plain());
                var swarm = new SwarmBaseline(engine);
                var host = Installation.founded(root, engine.host())) {
            new ReleaseMeasurements(engine, host, swarm, root).measureOn(table);
        }
    }

    private void measureOn(ResultTable table) throws IOException {
        var sites = List.of(
                new Site(Tool.STACKCTL, "site", Load.in(root)),
                new Site(Tool.SWARM, "swarm", Load.in(root)),
                new Site(Tool.COMPOSE, "compose", Load.in(root)));
        for (var site : sites) {
            deploy(site, TestImages.POLITE, /* waits= */ false);
        }
        // The first deploys are not measured, so they share the wait for their first health checks.
        var project = LargeProject.deployed(engine, host, root);
        Await.until("all replicas are healthy", LIMIT, () -> healthyContainers() == REPLICAS * sites.size());
        for (var site : sites) {
            release(table, site);
        }
        project.measureChange(table);
    }

    private int healthyContainers() {
        return engine.client()
                .listContainersCmd()
                .withFilter("health", List.of("healthy"))
                .exec()
                .size();
    }

    private void release(ResultTable table, Site site) throws IOException {
        String column = site.tool().column;
        site.client().begin(1);
        long begin = System.nanoTime();
        deploy(site, TestImages.POLITE_2, /* waits= */ true);
        table.addSince("Release of three replicas with Docker's default health check", column, begin);
        var counts = site.client().end();
        table.add("Requests during that release", column, "", (double) (counts.good() + counts.failed()));
        table.add("Failed requests", column, "", (double) counts.failed());
    }

    private void deploy(Site site, String image, boolean waits) throws IOException {
        String file = write(site, image).toString();
        switch (site.tool()) {
            case STACKCTL ->
                Commands.require(host.command(
                        "deploy", "--detach=" + !waits, "--resolve-image", "never", "-c", file, site.name()));
            case SWARM -> {
                swarm.docker("stack", "deploy", "--resolve-image", "never", "-c", file, site.name());
                // With --detach=false, the client's monitor period would follow that of the server.
                if (waits) {
                    Await.until("the swarm's update has completed", LIMIT, () -> isUpdated(site.name() + "_web"));
                }
            }
            case COMPOSE ->
                Commands.require(List.of(
                        "env",
                        "DOCKER_HOST=" + engine.host(),
                        System.getProperty("compose", "docker-compose"),
                        "--project-name=" + site.name(),
                        "--file=" + file,
                        "up",
                        "--detach",
                        "--wait=" + waits));
        }
    }

    private boolean isUpdated(String service) {
        var update = engine.client().inspectServiceCmd(service).exec().getUpdateStatus();
        return update != null && update.getState() == ServiceUpdateState.COMPLETED;
    }

    /**
     * Swarm mode's virtual IPs need IPVS, which not every kernel has. The client stays idle after its last request,
     * because its restarts would disturb the next measurement.
     */
    private Path write(Site site, String image) throws IOException {
        String file = """
                version: "3.8"
                services:
                  web:
                    image: %s
                    environment: {LATE: "2"}
                    healthcheck: {test: [CMD, wget, -qO-, "http://127.0.0.1/"]}
                    deploy: {replicas: %d%s}
                  client:
                    image: %s
                    command: [sh, -c, "%s; sleep 3600"]
                    volumes: [%s]
                    depends_on: [web]
                    stop_grace_period: 1s
                """.formatted(
                        image,
                        REPLICAS,
                        site.tool() == Tool.SWARM ? ", endpoint_mode: dnsrr" : "",
                        TestImages.BOX,
                        String.join(" ", Load.command("web", 80, List.of("new"))),
                        quoted(site.client().mounts()));
        return Files.writeString(root.resolve(site.name() + ".yml"), file);
    }

    private static String quoted(List<String> words) {
        return words.stream().map(word -> '"' + word + '"').collect(Collectors.joining(", "));
    }
}
