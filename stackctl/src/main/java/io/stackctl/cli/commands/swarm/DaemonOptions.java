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
    private static final String DEFAULT_DATA_DIRECTORY = "/var/lib/stackctl";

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

    boolean isSpecified() {
        return !dataDirectory.isEmpty() || !engine.isEmpty();
    }

    /** A connection to the daemon. {@code started} is true if this command started the daemon. */
    record Connection(ClusterClient client, boolean started) implements AutoCloseable {
        @Override
        public void close() {
            client.close();
        }
    }

    Connection connectOrStart(CommandContext context) throws CommandException, ClusterException, InterruptedException {
        var running = connectIfRunning(context);
        return running.isPresent() ? new Connection(running.get(), false) : new Connection(start(context), true);
    }

    private Optional<ClusterClient> connectIfRunning(CommandContext context)
            throws CommandException, ClusterException, InterruptedException {
        try {
            var client = context.connectToHost();
            if (isSpecified()) {
                context.printNotice("the daemon is already running; --data-dir and --docker-host are ignored");
            }
            return Optional.of(client);
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.NO_DAEMON) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    private ClusterClient start(CommandContext context) throws CommandException, InterruptedException {
        Path data = Path.of(dataDirectory.isEmpty() ? DEFAULT_DATA_DIRECTORY : dataDirectory)
                .toAbsolutePath();
        return new DaemonStart(context, data, engine.isEmpty() ? Optional.empty() : Optional.of(engine)).run();
    }
}
