package io.stackctl.node.agent.task;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.limits.AgentLimits;
import java.nio.charset.StandardCharsets;

/** Keeps the end of a hook's output for the error message. */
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

    String failure(String hook, int exitCode) {
        var text = tail.toString().strip();
        return hook + " exited with code " + exitCode + (text.isEmpty() ? "" : ": " + text);
    }
}
