package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.RemoteCommand.Size;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.RawTerminal;
import io.stackctl.cli.framework.Terminal;
import java.io.IOException;
import java.io.InputStream;

/** Connects the user's terminal or pipes to a process in a container. */
final class TerminalSession {
    private static final int BUFFER_SIZE = 32 << 10;
    private static final Size DEFAULT_SIZE = new Size(24, 80);

    private final Terminal terminal;
    private final RemoteCommand remote;

    TerminalSession(Terminal terminal, RemoteCommand remote) {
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

    /** Prints the process's output until it exits, and returns its exit code. */
    int streamOutput() throws ClusterException, InterruptedException {
        while (true) {
            switch (remote.next()) {
                case Output.Exited(int code) -> {
                    return code;
                }
                case Output.Text(boolean stderr, var text) -> {
                    var stream = stderr ? terminal.err() : terminal.out();
                    byte[] bytes = text.toArray();
                    stream.write(bytes, 0, bytes.length);
                    stream.flush();
                    if (terminal.out().checkError()) {
                        return ExitCode.SUCCESS.number();
                    }
                }
            }
        }
    }

    /** Ignores connection errors, because the thread that reads the output reports them. */
    private void copyInput(InputStream input) {
        var buffer = new byte[BUFFER_SIZE];
        try {
            for (int read = read(input, buffer); read >= 0; read = read(input, buffer)) {
                if (!remote.write(buffer, 0, read)) {
                    return;
                }
            }
            remote.endInput();
        } catch (ClusterException closed) {
            // Nothing more can be sent.
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Returns -1 at the end of input, and also if stdin is closed, because the process would otherwise wait forever.
     */
    private static int read(InputStream input, byte[] buffer) {
        try {
            return input.read(buffer);
        } catch (IOException closed) {
            return -1;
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
