package io.stackctl.node.agent.task;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.limits.AgentLimits;
import java.nio.charset.StandardCharsets;

/** Keeps the end of the output of a hook or health check, for a message. */
final class HookOutput {
    private final StringBuilder tail = new StringBuilder();

    void add(Bytes chunk) {
        tail.append(new String(chunk.toArray(), StandardCharsets.UTF_8));
        int excess = tail.length() - AgentLimits.MAX_PROBE_OUTPUT_LENGTH;
        if (excess > 0) {
            tail.delete(0, Character.isLowSurrogate(tail.charAt(excess)) ? excess + 1 : excess);
        }
    }

    void addLine(Bytes line) {
        tail.append('\n');
        add(line);
    }

    String text() {
        return tail.toString().strip();
    }

    String failure(String hook, int exitCode) {
        String text = text();
        return hook + " exited with code " + exitCode + (text.isEmpty() ? "" : ": " + text);
    }
}
