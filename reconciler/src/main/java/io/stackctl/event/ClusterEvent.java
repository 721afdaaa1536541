package io.stackctl.event;

import io.stackctl.cluster.Revision;
import java.time.Instant;

/**
 * A cluster event. Every manager derives the same events from the same Raft log.
 *
 * @param revision the revision that produced it; {@code ordinal} is its position among the events of that revision
 * @param action what happened, such as {@code deploy} or {@code failed}
 * @param stack empty if the event concerns no stack; likewise {@code service} and {@code node}, which is a hostname
 * @param message who caused the event and why, if known
 * @param caller the verified identity whose request caused the event; empty if there is none
 */
public record ClusterEvent(
        Revision revision,
        int ordinal,
        Instant at,
        Kind type,
        String action,
        String id,
        String name,
        String stack,
        String service,
        String node,
        String message,
        String caller) {

    /** The type of object that the event concerns. */
    public enum Kind {
        STACK,
        SERVICE,
        TASK,
        NODE,
        NETWORK,
        SECRET,
        CONFIG
    }

    /** Whether this event comes after the event with the given revision and ordinal. */
    public boolean isAfter(long otherRevision, int otherOrdinal) {
        return revision.value() > otherRevision || (revision.value() == otherRevision && ordinal > otherOrdinal);
    }
}
