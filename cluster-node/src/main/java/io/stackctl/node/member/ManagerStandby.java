package io.stackctl.node.member;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.node.member.identity.MemberLimits;
import io.stackctl.node.store.StoreLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * The rules for a manager whose Raft store has run out of disk space. It closes the store and continues as an agent, so
 * that its containers keep DNS and load balancing, and opens the store again when there is space.
 */
record ManagerStandby(Path dataDirectory) {
    /** The error for requests that need a manager. */
    Advice explanation() {
        return Advice.of(
                "this manager is unavailable because the disk that holds " + dataDirectory + " is full",
                "free space on that disk, and the manager resumes automatically");
    }

    /** Whether a failure of the store is attributed to the disk. False if the free space cannot be read. */
    boolean diskIsFull() {
        try {
            var usage = DiskUsage.of(dataDirectory);
            return usage.full() || usage.freeBytes() < StoreLimits.DISK_FULL_BYTES;
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Waits until the disk has space. Returns false if {@code stillOnStandby} turns false first, because standby has ended for
     * another reason.
     */
    boolean awaitSpace(BooleanSupplier stillOnStandby) throws InterruptedException {
        while (stillOnStandby.getAsBoolean()) {
            Thread.sleep(MemberLimits.DISK_POLL_INTERVAL);
            if (!diskIsFull()) {
                return true;
            }
        }
        return false;
    }
}
