package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.client.RemoteProcess;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.RawTerminal;
import io.stackctl.cli.framework.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Connects the user's terminal or pipes to a process in a container. */
final class TerminalSession {
    private static final int BUFFER_SIZE = 32 << 10;
    private static final Size DEFAULT_SIZE = new Size(24, 80);
    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int FIFO = 0x1000;
    private static final int SOCKET = 0xC000;

    private final Terminal terminal;
    private final RemoteProcess remote;
    private volatile Optional<IOException> inputFailure = Optional.empty();

    TerminalSession(Terminal terminal, RemoteProcess remote) {
        this.terminal = terminal;
        this.remote = remote;
    }

    /** Returns the size of the user's terminal. */
    static Size size() {
        return RawTerminal.size().orElse(DEFAULT_SIZE);
    }

    /** Starts forwarding {@code input}, which is stdin or a filtered view of it, to the process. */
    void forwardInput(InputStream input) {
        Thread.ofPlatform().daemon().name("stdin").start(() -> copyInput(input));
    }

    void trackWindowSize() {
        RawTerminal.onResize(this::resize);
    }

    /**
     * Prints the process's output until it exits, and returns its exit code. Returns empty if stdout is a pipe that was
     * closed, as by {@code head}, and more than {@code maxDiscardedBytes} followed.
     */
    Optional<Integer> streamOutput(long maxDiscardedBytes)
            throws CommandException, ClusterException, InterruptedException {
        long discarded = 0;
        while (discarded <= maxDiscardedBytes) {
            switch (next()) {
                case Output.Exited(int code) -> {
                    return Optional.of(code);
                }
                case Output.Text(boolean stderr, var text) -> {
                    var stream = stderr ? terminal.err() : terminal.out();
                    stream.writeBytes(text.toArray());
                    stream.flush();
                    if (!stderr && stream.checkError()) {
                        requirePipe();
                        discarded += text.size();
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** A reader may close a pipe on purpose. Any other failure to write loses output. */
    private static void requirePipe() throws CommandException {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE_MASK;
            if (type == FIFO || type == SOCKET) {
                return;
            }
        } catch (IOException _) {
            // It is not known to be a pipe.
        }
        throw CommandException.error("cannot write to stdout, so the output is incomplete; check the free disk space");
    }

    private Output next() throws CommandException, ClusterException, InterruptedException {
        try {
            return remote.next();
        } catch (ClusterException failure) {
            if (inputFailure.isPresent()) {
                throw CommandException.error("cannot read stdin: " + FileErrors.reason(inputFailure.get()));
            }
            throw failure;
        }
    }

    /** Ignores connection errors, because the thread that reads the output reports them. */
    private void copyInput(InputStream input) {
        var buffer = new byte[BUFFER_SIZE];
        try {
            for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
                if (!remote.write(buffer, 0, read)) {
                    return;
                }
            }
            remote.endInput();
        } catch (IOException failure) {
            // Closing the process's stdin would make a part of the input look like all of it.
            inputFailure = Optional.of(failure);
            remote.cancel();
        } catch (ClusterException closed) {
            // Nothing more can be sent.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void resize() {
        try {
            remote.resize(size());
        } catch (ClusterException closed) {
            // The session has ended, so there is nothing to resize.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
