package io.stackctl.cli.client.state;

import io.stackctl.wire.Build;
import io.stackctl.wire.proto.DaemonStatusReply;
import java.util.Optional;

/** A daemon's status, whether or not it is in a cluster. Adds only the values that need interpretation to the reply. */
public record DaemonStatus(DaemonStatusReply reply) {
    public boolean active() {
        return reply.getState().equals("active");
    }

    public boolean locked() {
        return reply.getState().equals("locked");
    }

    public Build build() {
        return new Build(reply.getVersion(), reply.getCommit());
    }

    /** Empty on a worker, and until all managers support the setting. */
    public Optional<Boolean> volumeFailover() {
        return ifSet(reply.getCluster().hasVolumeFailover(), reply.getCluster().getVolumeFailover());
    }

    /** Empty on a worker, and until all managers support the setting. */
    public Optional<Boolean> logRotation() {
        return ifSet(reply.getCluster().hasLogRotation(), reply.getCluster().getLogRotation());
    }

    /** Empty on a worker, and until all managers support the setting. */
    public Optional<Boolean> imageCleanup() {
        return ifSet(reply.getCluster().hasImageCleanup(), reply.getCluster().getImageCleanup());
    }

    private static Optional<Boolean> ifSet(boolean set, boolean value) {
        return set ? Optional.of(value) : Optional.empty();
    }
}
