package io.stackctl.node.dataplane.rules;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** A TCP connection, or UDP datagrams from one client port, that a test sends lines over. */
final class Conversation implements AutoCloseable {
    private final Process process;
    private final BufferedWriter output;
    private final BufferedReader received;

    Conversation(List<String> command) {
        try {
            this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
            this.output = process.outputWriter();
            this.received = process.inputReader();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Sends a line. Returns the container's name and the client address that it sees, or that the connection has ended.
     */
    String send() {
        return send("x");
    }

    /** Like {@link #send()}, but sends a line that {@code peer.pl} interprets as a command. */
    String send(String line) {
        try {
            output.write(line + "\n");
            output.flush();
            return String.valueOf(received.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
