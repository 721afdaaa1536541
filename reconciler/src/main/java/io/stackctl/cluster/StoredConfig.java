package io.stackctl.cluster;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One version of a config.
 *
 * @param stack the owner; empty for a config created outside a stack
 */
public record StoredConfig(
        ConfigId id,
        Optional<StackId> stack,
        String name,
        ContentVersion version,
        SortedMap<String, String> labels,
        Bytes content,
        Instant createdAt) {
    public StoredConfig {
        labels = Immutable.sorted((Map<String, String>) labels);
    }

    /** Returns a copy owned by the given stack. */
    public StoredConfig ownedBy(StackId owner) {
        return new StoredConfig(id, Optional.of(owner), name, version, labels, content, createdAt);
    }

    /** Returns a copy with different labels. */
    public StoredConfig with(SortedMap<String, String> others) {
        return new StoredConfig(id, stack, name, version, others, content, createdAt);
    }
}
