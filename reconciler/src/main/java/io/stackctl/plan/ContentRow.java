package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ContentIndex;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** One version of a secret or config, without its content. The planner applies the same rules to both kinds. */
record ContentRow(
        ObjectKind kind,
        String id,
        Optional<StackId> stack,
        String name,
        ContentVersion version,
        SortedMap<String, String> labels,
        Instant createdAt) {
    private static final Comparator<ContentRow> NEWEST_LAST =
            Comparator.comparing(ContentRow::createdAt).thenComparing(ContentRow::id);

    static ContentRow of(StoredSecret secret) {
        return new ContentRow(
                ObjectKind.SECRET,
                secret.id().value(),
                secret.stack(),
                secret.name(),
                secret.version(),
                secret.labels(),
                secret.createdAt());
    }

    static ContentRow of(StoredConfig config) {
        return new ContentRow(
                ObjectKind.CONFIG,
                config.id().value(),
                config.stack(),
                config.name(),
                config.version(),
                config.labels(),
                config.createdAt());
    }

    /** All objects of the kind, except those of a stack that is being removed. */
    static Stream<ContentRow> live(ClusterState state, ObjectKind kind) {
        return live(state, kind, state.secrets().values(), state.configs().values());
    }

    private static Stream<ContentRow> live(
            ClusterState state, ObjectKind kind, Stream<StoredSecret> secrets, Stream<StoredConfig> configs) {
        var rows = switch (kind) {
            case SECRET -> secrets.map(ContentRow::of);
            case CONFIG -> configs.map(ContentRow::of);
            case SERVICE, NETWORK, STACK -> throw new IllegalArgumentException("not a secret or config: " + kind);
        };
        return rows.filter(row -> !Owners.isRemoving(state, row.stack()));
    }

    static List<ContentRow> named(ClusterState state, ObjectKind kind, String name) {
        return live(state, kind, ContentIndex.secrets(state, name), ContentIndex.configs(state, name))
                .sorted(NEWEST_LAST)
                .toList();
    }

    /** The spec's references to objects of the given kind. */
    static List<FileReference> references(ServiceSpec spec, ObjectKind kind) {
        return kind == ObjectKind.SECRET
                ? spec.container().secrets()
                : spec.container().configs();
    }

    Subject subject() {
        return new Subject(kind, name);
    }
}
