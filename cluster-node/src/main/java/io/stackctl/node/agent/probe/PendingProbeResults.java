package io.stackctl.node.agent.probe;

import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ManagerMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Holds the probe results that a session has yet to send. */
public final class PendingProbeResults {
    private final ConnectivityProber ways;
    private final HostProber host;

    /** Keyed by probe. Managers request one step at a time, so a newer result replaces an older one. */
    private final SequencedMap<String, AgentMessage> unsaid = new LinkedHashMap<>();

    public PendingProbeResults(ConnectivityProber ways, HostProber host) {
        this.ways = ways;
        this.host = host;
    }

    /** Starts the probe without blocking. {@code ready} is called when {@link #next} has the result. */
    public void ask(ManagerMessage question, Runnable ready) {
        Thread.startVirtualThread(() -> {
            var answer = AgentMessage.newBuilder();
            if (question.hasProbe()) {
                keep("ways " + question.getProbe().getId(), answer.setProbed(ways.answer(question.getProbe())));
            } else {
                var asked = question.getHostQuestion();
                keep("host " + asked.getId(), answer.setHostReport(host.answer(asked)));
            }
            ready.run();
        });
    }

    private synchronized void keep(String probe, AgentMessage.Builder answer) {
        unsaid.put(probe, answer.build());
        if (unsaid.size() > ProbeLimits.ANSWERS) {
            unsaid.pollFirstEntry();
        }
    }

    /** Returns the oldest unsent result. */
    public synchronized Optional<AgentMessage> next() {
        return Optional.ofNullable(unsaid.pollFirstEntry()).map(Map.Entry::getValue);
    }
}
