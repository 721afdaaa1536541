package io.stackctl.cluster.reason;

import java.util.List;

/** The TCP ports on which a task accepts connections, and the targets of published ports on which it does not. */
public record ListeningPorts(List<Integer> open, List<Integer> closed) {
    public static final ListeningPorts UNKNOWN = new ListeningPorts(List.of(), List.of());

    /** A service may publish a range of thousands. */
    private static final int MAX_PORTS = 32;

    public ListeningPorts {
        open = List.copyOf(open.subList(0, Math.min(open.size(), MAX_PORTS)));
        closed = List.copyOf(closed.subList(0, Math.min(closed.size(), MAX_PORTS)));
    }

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }
}
