package io.stackctl.cli.commands.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.ProcessRun;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ConditionalChange;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.plan.Hazard;
import io.stackctl.release.SeenVersion;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A dashboard for a single-node cluster with a fake engine and a stack named demo. */
final class Dashboard implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(1);

    private final Path directory;
    private final ProcessCluster cluster;
    private final ReportedRole role = new ReportedRole();
    private final List<BackupStatus> backups = new CopyOnWriteArrayList<>();
    private final List<Hazard> hazards = new CopyOnWriteArrayList<>();
    private final ManagerOutage outage = new ManagerOutage();
    private final ClusterClient client;
    private final DashboardServer server;

    Dashboard(Path directory) throws Exception {
        this(directory, Set.of());
    }

    /** {@code refused} names the gRPC methods for which the dashboard's connection has no permission. */
    Dashboard(Path directory, Set<String> refused) throws Exception {
        this(directory, refused, false);
    }

    Dashboard(Path directory, Set<String> refused, boolean staleReads) throws Exception {
        this.directory = directory;
        cluster = new ProcessCluster(directory);
        cluster.upgradeAgent();
        cluster.engine().addImage("app:1");
        cluster.engine().addImage("app:2");
        client = ClusterClient.over(
                cluster.channel(new RefusedCalls(refused), role, new ReportedBackups(backups), outage));
        var runner = ProcessRun.dashboardRunner(() -> cluster.channel(outage));
        server = DashboardServer.start(0, client, staleReads, InstantSource.system(), (line, seen) -> {
            List<Hazard> refusedHazards = hazards.stream()
                    .filter(hazard -> line.contains("scale") && !line.contains("--accept=" + hazard.token()))
                    .toList();
            if (!refusedHazards.isEmpty()) {
                return new DashboardServer.CommandRunner.Result(
                        8, "", "refused", "", refusedHazards, ConditionalChange.Effect.NONE);
            }
            return runner.run(line, seen);
        });
        deploy("app:1", 2);
    }

    /** Gives every later scaling a hazard that a single node cannot have. */
    void splitVolume() {
        hazards.add(new Hazard(Hazard.Kind.SPLIT, "demo_data", "the replicas would use separate copies", List.of()));
    }

    /** Deploys the stack's {@code web} service with the given image. */
    void deploy(String image, int replicas) throws IOException {
        deploy("demo", """
                services:
                  web:
                    image: %s
                    deploy: {replicas: %d, update_config: {monitor: 1ms}}
                """.formatted(image, replicas));
    }

    void deploy(String stack, String compose, String... options) throws IOException {
        var file = Files.writeString(directory.resolve("docker-compose.yml"), compose);
        var line = new ArrayList<>(List.of("deploy", "--resolve-image", "never", "-c", file.toString()));
        line.addAll(List.of(options));
        line.add(stack);
        good(line.toArray(String[]::new));
    }

    /** Waits for a running task of the service that has the given image, and returns its ID. */
    String runningTask(String service, String image) {
        return Await.value(
                service + " runs " + image,
                LIMIT,
                () -> running(service, image).stream().findFirst());
    }

    /** Waits for a task of the service whose container runs but is not healthy yet, and returns its ID. */
    String startingTask(String service, String image) {
        return Await.value(
                service + " starts " + image,
                LIMIT,
                () -> tasks(service, image, Phase.STARTING).stream()
                        .filter(task -> cluster.engine().starts(task) > 0)
                        .findFirst());
    }

    /** The IDs of the service's running tasks that have the given image, in the order of their slots. */
    List<String> running(String service, String image) {
        return tasks(service, image, Phase.RUNNING);
    }

    private List<String> tasks(String service, String image, Phase phase) {
        var state = cluster.state();
        return state.tasks()
                .values()
                .filter(task -> task.phase() == phase
                        && state.spec(task.spec()).name().equals(service)
                        && state.spec(task.spec()).container().image().equals(image))
                .sorted(Comparator.comparing(Task::slot))
                .map(task -> task.id().value())
                .toList();
    }

    /** The query parameter with which a page says that it saw every stack and service as it is now. */
    String seen() {
        var state = cluster.state();
        return Stream.<SeenVersion>concat(
                        state.stacks().values().map(SeenVersion::of),
                        state.services().values().map(SeenVersion::of))
                .map(SeenTokens::format)
                .collect(Collectors.joining(",", "&seen=", ""));
    }

    /** The status appears with the next revision of the cluster. */
    void report(BackupStatus status) {
        backups.add(status);
    }

    void useRole(Grant.Role other) {
        role.set(other);
    }

    /** Stops the server, as Ctrl-C does. */
    void stopServer() {
        server.close();
    }

    void good(String... line) {
        var run = ProcessRun.of(cluster, line);
        assertThat(run.code()).as(String.join(" ", line) + "\n" + run.err()).isZero();
    }

    ManagerOutage outage() {
        return outage;
    }

    ProcessCluster cluster() {
        return cluster;
    }

    URI address() {
        return URI.create(server.address());
    }

    @Override
    public void close() {
        outage.end();
        server.close();
        client.close();
        cluster.close();
    }
}
