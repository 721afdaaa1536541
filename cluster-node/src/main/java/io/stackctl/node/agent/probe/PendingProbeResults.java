package io.stackctl.node.agent.probe;

import io.stackctl.node.probe.ProbeLimits;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ManagerMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** Holds the probe results that a session has yet to send. */
public final class PendingProbeResults {
    private final ConnectivityProber prober;
    private final HostProber host;

    /** Keyed by probe. Managers request one step at a time, so a newer result replaces an older one. */
    private final SequencedMap<String, AgentMessage> unsent = new LinkedHashMap<>();

    public PendingProbeResults(ConnectivityProber prober, HostProber host) {
        this.prober = prober;
        this.host = host;
    }

    /** Starts the probe without blocking. {@code onReady} is called when {@link #next} has the result. */
    public void start(ManagerMessage request, Runnable onReady) {
        Thread.startVirtualThread(() -> {
            var response = AgentMessage.newBuilder();
            if (request.hasProbe()) {
                enqueue("ways " + request.getProbe().getId(), response.setProbed(prober.probe(request.getProbe())));
            } else {
                var query = request.getHostQuery();
                enqueue("host " + query.getId(), response.setHostReport(host.probe(query)));
            }
            onReady.run();
        });
    }

    private synchronized void enqueue(String probe, AgentMessage.Builder response) {
        unsent.put(probe, response.build());
        if (unsent.size() > ProbeLimits.MAX_PENDING_RESULTS) {
            unsent.pollFirstEntry();
        }
    }

    /** Returns the oldest unsent result. */
    public synchronized Optional<AgentMessage> next() {
        return Optional.ofNullable(unsent.pollFirstEntry()).map(Map.Entry::getValue);
    }
}
