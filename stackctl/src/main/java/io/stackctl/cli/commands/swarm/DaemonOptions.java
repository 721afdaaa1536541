package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Connects to the local daemon, starting it if it is not running. */
final class DaemonOptions {
    private static final String DEFAULT_DATA = "/var/lib/stackctl";

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory, if this command has to start the daemon (default: /var/lib/stackctl)")
    private String dataDirectory = "";

    @Option(
            names = "--docker-host",
            paramLabel = "ADDRESS",
            description =
                    "Docker Engine address, if this command has to start the daemon (default: unix:///var/run/docker.sock)")
    private String engine = "";

    /** A connection to the daemon. {@code started} is true if this command started the daemon. */
    record Reached(ClusterClient client, boolean started) implements AutoCloseable {
        @Override
        public void close() {
            client.close();
        }
    }

    Reached reach(CommandContext context) throws CommandException, ClusterException, InterruptedException {
        var running = running(context);
        return running.isPresent() ? new Reached(running.get(), false) : new Reached(start(context), true);
    }

    private Optional<ClusterClient> running(CommandContext context)
            throws CommandException, ClusterException, InterruptedException {
        try {
            var client = context.connect();
            if (!dataDirectory.isEmpty() || !engine.isEmpty()) {
                context.printNotice("the daemon is already running; --data-dir and --docker-host are ignored");
            }
            return Optional.of(client);
        } catch (ClusterException none) {
            if (none.reason() != ClusterException.Reason.NO_DAEMON) {
                throw none;
            }
            return Optional.empty();
        }
    }

    private ClusterClient start(CommandContext context) throws CommandException, InterruptedException {
        Path data =
                Path.of(dataDirectory.isEmpty() ? DEFAULT_DATA : dataDirectory).toAbsolutePath();
        return new DaemonStart(context, data, engine.isEmpty() ? Optional.empty() : Optional.of(engine)).run();
    }
}
