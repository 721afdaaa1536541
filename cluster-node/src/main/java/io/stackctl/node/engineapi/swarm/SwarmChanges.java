package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Node;
import java.time.Duration;
import java.util.Optional;

/** The cluster-wide changes that clients can request. */
public interface SwarmChanges {
    /**
     * Returns the join token for a role.
     *
     * @param rotate whether to generate a new token, which invalidates the old token
     */
    String joinToken(Node.Role role, boolean rotate) throws ApiException, InterruptedException;

    /** Returns the unlock key, or an empty string if autolock is off. */
    String unlockKey(boolean rotate) throws ApiException, InterruptedException;

    /** Settings to change. An empty value leaves its setting unchanged. */
    record Settings(
            Optional<Integer> taskHistory,
            Optional<Duration> nodeDownAfter,
            Optional<Duration> certificateLifetime,
            Optional<Boolean> autolock) {
        static final Settings NONE =
                new Settings(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    void update(Settings settings) throws ApiException, InterruptedException;

    void rotateRoot() throws ApiException, InterruptedException;

    void leave(boolean force) throws ApiException, InterruptedException;
}
