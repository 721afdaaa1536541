package io.stackctl.reconcile;

import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The secrets and configs that retained revisions and stored specs reference. Collected on first use. */
final class References {
    private record NameAndVersion(String name, ContentVersion version) implements Comparable<NameAndVersion> {
        @Override
        public int compareTo(NameAndVersion other) {
            int byName = name.compareTo(other.name);
            return byName != 0 ? byName : version.compareTo(other.version);
        }
    }

    private final TickDraft draft;
    private final TreeSet<NameAndVersion> secrets = new TreeSet<>();
    private final TreeSet<NameAndVersion> configs = new TreeSet<>();
    private final TreeSet<SecretId> secretIds = new TreeSet<>();
    private final TreeSet<ConfigId> configIds = new TreeSet<>();
    private boolean collected;

    References(TickDraft draft) {
        this.draft = draft;
    }

    boolean contains(StoredSecret secret) {
        collect();
        return secretIds.contains(secret.id()) || secrets.contains(new NameAndVersion(secret.name(), secret.version()));
    }

    boolean contains(StoredConfig config) {
        collect();
        return configIds.contains(config.id()) || configs.contains(new NameAndVersion(config.name(), config.version()));
    }

    private void collect() {
        if (collected) {
            return;
        }
        collected = true;
        for (var stack : draft.state().stacks()) {
            for (var revision : stack.revisions()) {
                secretIds.addAll(revision.secrets());
                configIds.addAll(revision.configs());
            }
        }
        for (var spec : draft.state().specs()) {
            addAll(spec.container().secrets(), secrets);
            addAll(spec.container().configs(), configs);
        }
    }

    private static void addAll(List<FileReference> files, SortedSet<NameAndVersion> into) {
        for (var file : files) {
            file.version().ifPresent(version -> into.add(new NameAndVersion(file.name(), version)));
        }
    }
}
