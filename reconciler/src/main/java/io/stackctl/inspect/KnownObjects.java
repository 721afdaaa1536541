package io.stackctl.inspect;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.spec.FileReference;
import java.util.Optional;

/** Looks up the objects that a spec references. Specs use names where the Engine API uses IDs. */
public interface KnownObjects {
    /** Resolves nothing, so names are rendered as they are. */
    KnownObjects NONE = new KnownObjects() {
        @Override
        public Optional<Network> network(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Network> network(NetworkId id) {
            return Optional.empty();
        }

        @Override
        public Optional<String> secret(FileReference file) {
            return Optional.empty();
        }

        @Override
        public Optional<String> config(FileReference file) {
            return Optional.empty();
        }
    };

    Optional<Network> network(String name);

    Optional<Network> network(NetworkId id);

    /** The ID of the referenced secret. */
    Optional<String> secret(FileReference file);

    /** The ID of the referenced config. */
    Optional<String> config(FileReference file);
}
