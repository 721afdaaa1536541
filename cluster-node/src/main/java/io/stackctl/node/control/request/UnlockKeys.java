package io.stackctl.node.control.request;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.store.UnlockKey;
import java.util.Optional;

/** Stores the unlock key in the cluster state, encrypted like a secret under a name that no secret can have. */
public final class UnlockKeys {
    private static final String NAME = "unlock key of managers";

    private UnlockKeys() {}

    static Bytes seal(Bytes contentKey, UnlockKey key) {
        return new ContentVault(contentKey).seal(NAME, key.key().toArray());
    }

    /** Returns the key with which managers encrypt their data at rest, or empty if autolock is off. */
    public static Optional<UnlockKey> of(ClusterState state) {
        return state.trust()
                .flatMap(trust -> trust.unlockKey())
                .map(encrypted -> new UnlockKey(
                        Bytes.of(new ContentVault(state.settings().contentKey().orElseThrow()).open(NAME, encrypted))));
    }
}
