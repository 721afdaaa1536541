package io.stackctl.cluster;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One version of a secret.
 *
 * @param stack the owner; empty for a secret created outside a stack
 * @param sealed the content, encrypted with a cluster key and authenticated together with the secret's name
 */
public record StoredSecret(
        SecretId id,
        Optional<StackId> stack,
        String name,
        ContentVersion version,
        SortedMap<String, String> labels,
        Bytes sealed,
        Instant createdAt) {
    public StoredSecret {
        labels = Immutable.sorted((Map<String, String>) labels);
    }

    /** Returns a copy owned by the given stack. */
    public StoredSecret ownedBy(StackId owner) {
        return new StoredSecret(id, Optional.of(owner), name, version, labels, sealed, createdAt);
    }

    /** Returns a copy with different labels. */
    public StoredSecret with(SortedMap<String, String> others) {
        return new StoredSecret(id, stack, name, version, others, sealed, createdAt);
    }
}
