package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteProcess;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.RawTerminal;
import io.stackctl.cli.framework.Terminal;
import java.util.Optional;

/**
 * How this process's streams are connected to a command in a container.
 *
 * @param input whether stdin is forwarded
 * @param intended whether the user is known to want that, so that no warning is needed
 */
record ProcessStreams(Terminal terminal, InputSource source, boolean input, boolean tty, boolean intended) {
    Optional<RemoteCommand.Size> size() {
        return tty ? Optional.of(TerminalSession.size()) : Optional.empty();
    }

    boolean hasPendingInput() {
        return source.hasPendingInput(terminal);
    }

    /** Relays until the process exits, and returns its exit code; empty as for {@link TerminalSession#streamOutput}. */
    Optional<Integer> relay(RemoteProcess remote, long maxDiscardedBytes)
            throws CommandException, ClusterException, InterruptedException {
        Optional<RawTerminal> raw = input && tty ? RawTerminal.enter() : Optional.empty();
        try {
            var session = new TerminalSession(terminal, remote);
            if (input) {
                noteSharedInput();
                session.forwardInput(terminal.in());
            }
            if (raw.isPresent()) {
                session.trackWindowSize();
            }
            return session.streamOutput(maxDiscardedBytes);
        } finally {
            raw.ifPresent(RawTerminal::close);
            warnOfUnreadInput();
        }
    }

    private void noteSharedInput() {
        if (!intended && source == InputSource.SHARED_PIPE && hasPendingInput()) {
            terminal.err()
                    .println("note: the command gets the rest of this script's stdin; pass -i to confirm that, "
                            + "or --interactive=false to leave it unread");
        }
    }

    /** Runs after the command, when a slow pipe is most likely to have data. */
    private void warnOfUnreadInput() {
        if (!input && !intended && hasPendingInput()) {
            terminal.err()
                    .println("warning: stdin was not passed to the command; pass -i to forward it, "
                            + "or --interactive=false to silence this warning");
        }
    }
}
