package io.stackctl.e2e;

import com.github.dockerjava.api.model.Container;
import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.lab.Host;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Docker Compose on one host. */
record ComposeRunner(Lab lab, Path directory, ClientShell shell) implements ProjectRunner {
    static final String NAME = "compose";

    static ComposeRunner on(Lab lab, Path directory) throws IOException {
        ProjectRunner.prepareHosts(lab, List.of());
        return new ComposeRunner(lab, directory, ClientShell.of(lab.hosts().getFirst(), Map.of()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String projectLabel() {
        return "com.docker.compose.project";
    }

    @Override
    public String service(Container container) {
        return container.getLabels().getOrDefault("com.docker.compose.service", "");
    }

    @Override
    public CliRun up(Path project) {
        return command(project, "up --detach --build --wait --wait-timeout " + UP_TIMEOUT_SECONDS);
    }

    @Override
    public CliRun stop(Path project) {
        return command(project, "stop");
    }

    @Override
    public CliRun start(Path project) {
        return command(project, "start");
    }

    @Override
    public CliRun remove(Path project, boolean volumes) {
        var down = command(project, volumes ? "down --volumes" : "down");
        // Engine 20.10 sometimes refuses for good to remove a network that no container uses. No application can
        // observe that.
        if (down.code() != 0 && down.all().contains("has active endpoints")) {
            var left = command(project, "ps --all --quiet");
            return left.out().isBlank() ? new CliRun(left.code(), down.all(), left.all()) : down;
        }
        return down;
    }

    @Override
    public CliRun command(Path project, String arguments) {
        return shell.run(project, "docker compose " + arguments);
    }

    @Override
    public String shellFunctions() {
        return """
                PROJECT= PRUNE=--remove-orphans FILE=-f SERVICE_LABEL=com.docker.compose.service
                tool() { docker compose "$@"; }
                up() { tool up --detach --wait "$@" >&2; }
                only() { echo "$1"; }
                api() { docker "$@"; }
                config() { tool "$@" config; }
                """;
    }

    @Override
    public void reboot() {
        lab.hosts().forEach(Host::powerOff);
        lab.hosts().forEach(Host::powerOn);
        ProjectRunner.prepareHosts(lab, List.of());
        lab.hosts().forEach(host -> host.engine().start());
        lab.hosts().forEach(host -> host.engine().awaitResponse());
    }

    @Override
    public CliRun history(Path project) {
        return command(project, "ps --all");
    }
}
