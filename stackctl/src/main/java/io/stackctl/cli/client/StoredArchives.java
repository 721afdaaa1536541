package io.stackctl.cli.client;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Finds the archives of project files that a deploy need not send, because the stack already has them. */
final class StoredArchives {
    private StoredArchives() {}

    /**
     * Returns the stack's configs that hold archives of project files. Unlike other configs, their versions are
     * computed by the client.
     */
    static List<ConfigSpec> of(StackSpec stack) {
        return stack.configs().stream()
                .filter(config ->
                        config.version().filter(ArchiveConfigs::isArchive).isPresent())
                .toList();
    }

    /**
     * Returns the names of the unchanged archives. The caller holds the stack's lock, so they cannot be deleted before
     * the deploy.
     */
    static SortedSet<String> unchanged(StackSpec stack, RevisionClient revisions)
            throws ClusterException, InterruptedException {
        var names = new TreeSet<String>();
        var wanted = of(stack);
        if (wanted.isEmpty()) {
            return names;
        }
        try {
            for (var stored : of(revisions.describe(stack.name()))) {
                if (wanted.stream()
                        .anyMatch(config -> config.name().equals(stored.name())
                                && config.version().equals(stored.version()))) {
                    names.add(stored.name());
                }
            }
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.NOT_FOUND) {
                throw failure;
            }
        }
        return names;
    }
}
