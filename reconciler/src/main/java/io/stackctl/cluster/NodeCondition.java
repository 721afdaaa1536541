package io.stackctl.cluster;

import io.stackctl.cluster.reason.Advice;
import java.time.Instant;
import java.util.Locale;

/**
 * A lasting problem that a node's agent has found on its host. A healthy node has no conditions.
 *
 * @param advice what is wrong and what to do about it, in one line
 * @param since when the leader first stored a condition of this kind; a new message does not change it
 */
public record NodeCondition(Kind kind, Advice advice, Instant since) {
    /** The maximum characters of a message. */
    public static final int MAX_MESSAGE_LENGTH = 500;

    /** What the agent checked. */
    public enum Kind {
        /** Firewall rules that containers need are missing. */
        FIREWALL,
        /** The kernel does not forward the containers' packets. */
        FORWARDING,
        /** A route of the host overlaps a network of the cluster. */
        ROUTES,
        /** Overlay traffic does not reach other nodes. */
        OVERLAY,
        /** No upstream DNS server responds. */
        DNS,
        /** The container engine does not respond. */
        ENGINE,
        /** Little space or few inodes are left. Stays set while the disk is full. */
        DISK_LOW,
        /** Almost no space or inodes are left. The node gets no new tasks. */
        DISK_FULL,
        /** The clock differs from the leader's. */
        CLOCK;

        /** The name that users see, such as {@code disk-low}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The kind and the message, as users see them. */
    public String text() {
        return kind.label() + ": " + message();
    }

    public String message() {
        return advice.text();
    }
}
