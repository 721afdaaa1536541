package io.stackctl.wire.engine;

import io.stackctl.spec.ContentVersion;
import java.util.Optional;

/** Resolves the IDs in a request. */
public interface IdResolver {
    /** Returns the network's name, or the argument itself if it is not an ID. */
    String network(String nameOrId);

    Optional<ContentVersion> secret(String id);

    Optional<ContentVersion> config(String id);
}
