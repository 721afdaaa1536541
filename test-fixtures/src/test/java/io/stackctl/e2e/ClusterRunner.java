package io.stackctl.e2e;

import com.github.dockerjava.api.model.Container;
import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code stackctl deploy --project} on nodes that have neither the projects' files nor the engine that builds them. */
record ClusterRunner(LabCluster cluster, Path directory, ClientShell shell) implements ProjectRunner {
    static final String NAME = "stackctl";

    static ClusterRunner on(Lab lab, Host builder, Path directory) throws IOException {
        prepareHosts(lab, Files.createDirectories(directory));
        var cluster = LabCluster.found(lab, 1);
        var manager = cluster.member(1);
        // Dozens of containers start at once, which can starve a daemon for longer than the default.
        manager.good("swarm", "update", "--dispatcher-heartbeat", "20s");
        var shell = ClientShell.of(builder, Map.of("STACKCTL_HOST", "unix://" + manager.socket()));
        return new ClusterRunner(cluster, directory, shell);
    }

    private static void prepareHosts(Lab lab, Path hidden) {
        ProjectRunner.prepareHosts(lab, List.of("mount -t tmpfs tmpfs '" + hidden + "'"));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Lab lab() {
        return cluster.lab();
    }

    @Override
    public String projectLabel() {
        return "com.docker.stack.namespace";
    }

    @Override
    public String service(Container container) {
        var name = container.getLabels().getOrDefault("com.docker.swarm.service.name", "");
        return name.substring(name.indexOf('_') + 1);
    }

    /** The nodes already have the images that are not built, and there is no registry to ask for their digests. */
    @Override
    public CliRun up(Path project) {
        var arguments = new ArrayList<>(List.of("deploy", "--project", "--resolve-image", "never"));
        for (var name : List.of("compose.yaml", "compose.override.yaml")) {
            if (Files.exists(project.resolve(name))) {
                arguments.addAll(List.of("-c", project.resolve(name).toString()));
            }
        }
        return inProcess(project, arguments);
    }

    @Override
    public CliRun stop(Path project) {
        return inProcess(project, List.of("stop"));
    }

    @Override
    public CliRun start(Path project) {
        return inProcess(project, List.of("start"));
    }

    @Override
    public CliRun remove(Path project, boolean volumes) {
        return inProcess(project, volumes ? List.of("down", "--volumes", "--yes") : List.of("rm"));
    }

    /** Saves the start of a JVM for each of some two hundred commands. */
    private CliRun inProcess(Path project, List<String> arguments) {
        var all = new ArrayList<>(arguments);
        all.addAll(List.of(
                "--timeout", UP_TIMEOUT_SECONDS + "s", project.getFileName().toString()));
        return CliRun.with(shell.environment(), all.toArray(String[]::new));
    }

    @Override
    public CliRun command(Path project, String arguments) {
        return shell.run(project, "'" + Member.STACKCTL + "' " + arguments);
    }

    /** The client gets no engine unless {@code BUILD_ENGINE} names one, or every deploy would upload the test image, which the nodes already have. */
    @Override
    public String shellFunctions() {
        return """
                PROJECT=--project PRUNE=--prune FILE=-c SERVICE_LABEL=com.docker.swarm.service.name
                tool() { DOCKER_HOST="${BUILD_ENGINE:-unix://$PWD/no-engine}" '%s' "$@"; }
                up() { tool up --project --resolve-image never "$@" >&2; }
                only() { echo "--service=$1"; }
                api() { docker --host 'unix://%s' "$@"; }
                config() { tool config --project "$@"; }
                """.formatted(Member.STACKCTL, cluster.member(1).socket().resolveSibling("docker.sock"));
    }

    @Override
    public void reboot() {
        lab().hosts().forEach(Host::powerOff);
        lab().hosts().forEach(Host::powerOn);
        prepareHosts(lab(), directory);
        cluster.members().forEach(Member::powerOn);
        lab().hosts().forEach(host -> host.engine().awaitResponse());
        cluster.members().forEach(Member::awaitDaemon);
        cluster.awaitWhole();
    }

    @Override
    public boolean hasNoticedExits(Path project, int running) {
        var tasks = CliRun.with(
                shell.environment(),
                "ps",
                "--format",
                "{{.CurrentState}}",
                project.getFileName().toString());
        return tasks.code() == 0
                && tasks.out()
                                .lines()
                                .filter(state -> state.startsWith("Running"))
                                .count()
                        <= running;
    }

    @Override
    public CliRun history(Path project) {
        return CliRun.with(
                shell.environment(), "ps", "--no-trunc", project.getFileName().toString());
    }
}
