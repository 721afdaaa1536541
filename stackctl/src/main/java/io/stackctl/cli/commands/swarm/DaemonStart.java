package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.wire.PastedSecrets;
import io.stackctl.wire.process.ChildProcesses;
import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Starts this installation's daemon in its own session, so that it outlives the terminal. The daemon logs to a file in
 * the data directory; if it fails to start, the end of that file is reported.
 */
final class DaemonStart {
    private static final String HOME_PROPERTY = "stackctl.home";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final CommandContext context;
    private final Path dataDirectory;
    private final Optional<String> engine;

    DaemonStart(CommandContext context, Path dataDirectory, Optional<String> engine) {
        this.context = context;
        this.dataDirectory = dataDirectory;
        this.engine = engine;
    }

    /** Starts the daemon and returns a client once it responds. */
    ClusterClient run() throws CommandException, InterruptedException {
        if (!(context.host() instanceof HostAddress.Unix)) {
            throw CommandException.error("cannot start the daemon on a remote host: run the command on that host");
        }
        Path program = program();
        if (command(program).stream().anyMatch(PastedSecrets::containsSecret)) {
            throw CommandException.error(
                    "cannot start the daemon: --data-dir, --host or --docker-host contains a key, token or password; specify only a path or an address");
        }
        Path log = dataDirectory.resolve("stackd.log");
        try {
            Files.createDirectories(dataDirectory);
            if (!Files.exists(log)) {
                Files.createFile(
                        log, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            }
            long logOffset = Files.size(log);
            var process = new Program(command(program))
                    .lifetime(ChildProcesses.Lifetime.DAEMON)
                    .input("")
                    .allOutput(Redirect.appendTo(log.toFile()))
                    .start();
            context.printNotice("starting the daemon (process " + process.pid() + ", log in " + log + ")");
            return await(process, new DaemonLog(log, logOffset));
        } catch (IOException failure) {
            throw CommandException.error("cannot start " + program + ": " + FileErrors.reason(failure));
        }
    }

    private Path program() throws CommandException {
        String home = System.getProperty(HOME_PROPERTY, "");
        Path program = Path.of(home, "bin", "stackd");
        if (home.isEmpty() || !Files.isExecutable(program)) {
            throw CommandException.error("no daemon is running at " + context.host()
                    + ", and stackd is not installed next to stackctl; start stackd and try again");
        }
        return program;
    }

    private List<String> command(Path program) throws CommandException {
        var command = new ArrayList<String>();
        if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
            command.add("/usr/bin/setsid");
        }
        command.addAll(List.of(
                program.toString(),
                "--data-dir",
                dataDirectory.toString(),
                "--host",
                context.host().toString()));
        engine.ifPresent(address -> command.addAll(List.of("--docker-host", PastedSecrets.withoutLogin(address))));
        return command;
    }

    private ClusterClient await(Process process, DaemonLog log) throws CommandException, InterruptedException {
        var deadline = Deadline.after(Limits.DAEMON_START_TIMEOUT);
        while (!deadline.hasExpired()) {
            try {
                return awaitStatus();
            } catch (ClusterException notYet) {
                if (process.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw startFailure("the daemon exited with code " + process.exitValue(), log);
                }
            }
        }
        throw startFailure("the daemon did not respond within " + Limits.DAEMON_START_TIMEOUT.toSeconds() + " s", log);
    }

    /**
     * Waits for a status response. A successful connection is not enough: the daemon starts listening before it rejoins
     * its cluster, and rejoining can still fail.
     */
    private ClusterClient awaitStatus() throws CommandException, ClusterException, InterruptedException {
        var client = context.connect();
        try {
            client.status();
            return client;
        } catch (ClusterException notYet) {
            client.close();
            throw notYet;
        }
    }

    private static CommandException startFailure(String message, DaemonLog log) {
        return CommandException.error(message + log.cause());
    }
}
