package io.stackctl.node.rules;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** A connection, or a client's datagrams from one port, over which a test says something now and then. */
final class Conversation implements AutoCloseable {
    private final Process process;
    private final BufferedWriter said;
    private final BufferedReader heard;

    Conversation(List<String> command) {
        try {
            this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
            this.said = process.outputWriter();
            this.heard = process.inputReader();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The answer to a line: the container's name and what it sees of the client, or that the connection has ended. */
    String say() {
        return say("x");
    }

    /** The same for a line that means something to {@code peer.pl}. */
    String say(String line) {
        try {
            said.write(line + "\n");
            said.flush();
            return String.valueOf(heard.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
