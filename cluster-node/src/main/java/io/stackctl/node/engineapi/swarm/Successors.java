package io.stackctl.node.engineapi.swarm;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** The containers that run in place of ended ones that a client has started. Such a client goes on using the old ID. */
final class Successors {
    private static final int SHORT_ID_LENGTH = 12;

    private final SequencedMap<String, String> byId = new LinkedHashMap<>();

    /** The IDs that led to the ended container lead to its successor too. */
    synchronized void record(String endedId, String successor) {
        byId.replaceAll((_, known) -> known.equals(endedId) ? successor : known);
        byId.putLast(endedId, successor);
        if (byId.size() > ApiLimits.MAX_SUCCESSORS) {
            byId.pollFirstEntry();
        }
    }

    /** Returns the successor of the container with that full or short ID. */
    synchronized Optional<String> of(String id) {
        return byId.entrySet().stream()
                .filter(entry ->
                        id.length() >= SHORT_ID_LENGTH && entry.getKey().startsWith(id))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
