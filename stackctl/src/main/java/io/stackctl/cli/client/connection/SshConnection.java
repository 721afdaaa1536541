package io.stackctl.cli.client.connection;

import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.wire.process.BoundedOutput;
import io.stackctl.wire.process.ChildProcesses;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/*
 * gRPC needs a socket, so this class listens on one in a directory that only the user can access. Each connection to it
 * gets its own ssh process, which runs "stackctl dial-stdio" on the remote host. The first ssh is started up front to
 * test the connection; the daemon sends first, so its first frame is enough.
 */
/** Connects to a remote daemon through the system's ssh, using its keys, configuration and known hosts. */
public final class SshConnection implements AutoCloseable {
    /** The shell's exit code for "command not found". */
    private static final int NOT_FOUND = 127;

    private final List<String> command;
    private final String name;
    private final boolean showErrors;
    private final Path directory;
    private final ServerSocketChannel server;
    private final List<Process> processes = new ArrayList<>();
    private Optional<SshProcess> first;
    private boolean closed;

    /** An ssh process and its standard output. */
    private record SshProcess(Process process, InputStream output) {}

    private SshConnection(
            List<String> command, String name, boolean showErrors, Path directory, ServerSocketChannel server) {
        this.name = name;
        this.showErrors = showErrors;
        this.command = command;
        this.directory = directory;
        this.server = server;
        this.first = Optional.empty();
    }

    /**
     * Opens the first connection.
     *
     * @param name how errors refer to the connection
     * @param showErrors whether ssh's messages go to stderr, instead of into the exception
     */
    static SshConnection open(List<String> command, String name, boolean showErrors)
            throws ClusterException, InterruptedException {
        try {
            var directory = Files.createTempDirectory("stackctl-ssh");
            var socket = directory.resolve("socket");
            // Commands that follow a stream are ended with Ctrl-C, so close() does not run and the files must be
            // deleted on exit. Files are deleted in reverse order of registration.
            directory.toFile().deleteOnExit();
            socket.toFile().deleteOnExit();
            var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
            server.bind(UnixDomainSocketAddress.of(socket));
            var connection = new SshConnection(command, name, showErrors, directory, server);
            try {
                connection.first = Optional.of(connection.startSsh());
            } catch (ClusterException | InterruptedException | IOException failed) {
                connection.close();
                throw failed;
            }
            Thread.ofVirtual().name("ssh-connections").start(connection::accept);
            return connection;
        } catch (IOException failure) {
            throw new ClusterException(Reason.UNREACHABLE, "cannot use ssh: " + failure.getMessage());
        }
    }

    /** The socket to which gRPC connects. */
    public HostAddress.Unix socket() {
        return new HostAddress.Unix(directory.resolve("socket"));
    }

    private SshProcess startSsh() throws ClusterException, IOException, InterruptedException {
        var process = new Program(command)
                .lifetime(ChildProcesses.Lifetime.CONNECTION)
                .start();
        synchronized (this) {
            processes.add(process);
        }
        try {
            return awaitDaemon(process);
        } catch (ClusterException | IOException | InterruptedException failed) {
            stop(process);
            throw failed;
        }
    }

    private SshProcess awaitDaemon(Process process) throws ClusterException, IOException, InterruptedException {
        var output = new PushbackInputStream(process.getInputStream(), ServerPreface.HEADER_BYTES);
        var errors = new BoundedOutput(Limits.MAX_SSH_TEXT_BYTES);
        // ssh does not inherit stderr, because its master would keep the user's pipeline open.
        var drained = Program.drain(process.getErrorStream(), showErrors ? System.err : errors);
        var received = new CompletableFuture<ServerPreface>();
        Thread.ofVirtual().name("ssh-preface").start(() -> received.complete(ServerPreface.find(output)));
        var preface = await(received, process);
        if (preface.outcome() == ServerPreface.Outcome.TOO_MUCH_TEXT) {
            throw new ClusterException(
                    Reason.UNREACHABLE,
                    "ssh connected, but the remote host printed more than " + (Limits.MAX_SSH_TEXT_BYTES >> 10)
                            + " KiB of text; make its shell profile print only in interactive sessions");
        }
        if (preface.outcome() == ServerPreface.Outcome.CLOSED) {
            process.waitFor(1, TimeUnit.SECONDS);
            drained.completeOnTimeout(null, Limits.CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            var printed = (preface.skipped() + "\n" + errors.excerpt())
                    .replace("\r", "")
                    .strip();
            if (!process.isAlive() && process.exitValue() == NOT_FOUND) {
                throw new ClusterException(
                        Reason.UNREACHABLE,
                        "ssh connected, but stackctl was not found on the remote host. Install its package there. "
                                + "If it is installed: non-interactive ssh commands "
                                + "read no shell profile and have a minimal PATH. Link stackctl into that PATH, for example: ln "
                                + "-s /path/to/stackctl /usr/local/bin/stackctl");
            }
            throw new ClusterException(
                    Reason.UNREACHABLE,
                    name + " did not reach a daemon"
                            + (process.isAlive() ? "" : ": it exited with code " + process.exitValue())
                            + (printed.isEmpty() ? "" : "; it printed: " + printed));
        }
        return new SshProcess(process, output);
    }

    private static ServerPreface await(CompletableFuture<ServerPreface> received, Process process)
            throws ClusterException, InterruptedException {
        try {
            // The user may first have to answer ssh's prompts.
            return received.get(Limits.SSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException timedOut) {
            process.destroy();
            throw new ClusterException(
                    Reason.UNREACHABLE,
                    "no response from the daemon over ssh within " + Limits.SSH_TIMEOUT.toSeconds() + " s");
        } catch (ExecutionException impossible) {
            throw new IllegalStateException("unexpected failure while reading the first frame from ssh", impossible);
        }
    }

    private void accept() {
        try {
            while (true) {
                var client = server.accept();
                Thread.ofVirtual().name("ssh-connection").start(() -> serve(client));
            }
        } catch (IOException _) {
            // The client was closed.
        }
    }

    private synchronized Optional<SshProcess> takeFirst() {
        var taken = first;
        first = Optional.empty();
        return taken;
    }

    /** Copies bytes in both directions until either side closes. */
    private void serve(SocketChannel client) {
        try (client) {
            var taken = takeFirst();
            relay(client, taken.isPresent() ? taken.get() : startSsh());
        } catch (IOException | ClusterException broken) {
            // gRPC notices the lost connection and either reconnects or reports it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void relay(SocketChannel client, SshProcess link) throws IOException, InterruptedException {
        try {
            var uplink = Thread.ofVirtual().name("ssh-up").start(() -> {
                copy(Channels.newInputStream(client), link.process.getOutputStream());
                link.process.destroy();
            });
            copy(link.output, Channels.newOutputStream(client));
            link.process.destroy();
            client.close();
            uplink.join();
        } finally {
            stop(link.process);
        }
    }

    private void stop(Process process) {
        process.destroy();
        synchronized (this) {
            processes.remove(process);
        }
    }

    /** Returns the number of ssh processes that are not known to have exited. */
    synchronized int running() {
        return processes.size();
    }

    /** Copies until either stream closes. */
    private static void copy(InputStream from, OutputStream to) {
        var bytes = new byte[Limits.COPY_BUFFER_BYTES];
        try (to) {
            for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
                to.write(bytes, 0, count);
                to.flush();
            }
        } catch (IOException _) {
            // One side closed the connection, which ends the copy.
        }
    }

    @Override
    public void close() {
        List<Process> running;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            running = List.copyOf(processes);
        }
        running.forEach(Process::destroy);
        try {
            server.close();
            Files.deleteIfExists(directory.resolve("socket"));
            Files.deleteIfExists(directory);
        } catch (IOException _) {
            // The system eventually cleans up its temporary directory.
        }
    }
}
