package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** Resolves the references of services: pins secrets and configs to versions, and checks that networks exist. */
final class References {
    /** The engine's predefined networks, which are not cluster objects. */
    private static final Set<String> PREDEFINED = new TreeSet<>(List.of("host", "none", "bridge", "default"));

    private final PlanDraft draft;
    private final SortedMap<String, ContentVersion> secrets;
    private final SortedMap<String, ContentVersion> configs;
    private final TreeSet<Subject> missing = new TreeSet<>();

    References(PlanDraft draft, SortedMap<String, ContentVersion> secrets, SortedMap<String, ContentVersion> configs) {
        this.draft = draft;
        this.secrets = secrets;
        this.configs = configs;
    }

    /** Returns the spec with every reference pinned. Adds one refusal for each missing object. */
    ServiceSpec resolved(ServiceSpec spec) {
        spec.networks().forEach(attachment -> checkNetwork(attachment.network()));
        var container = spec.container();
        return spec.withContainer(container.withFiles(
                pinned(ObjectKind.SECRET, container.secrets(), secrets),
                pinned(ObjectKind.CONFIG, container.configs(), configs)));
    }

    /** The networks, secrets and configs that a resolved spec names and that no longer exist. */
    static List<Subject> missing(ClusterState state, ServiceSpec spec) {
        var missing = new ArrayList<Subject>();
        for (var attachment : spec.networks()) {
            if (!isPredefined(attachment.network())
                    && Owners.network(state, attachment.network()).isEmpty()) {
                missing.add(new Subject(ObjectKind.NETWORK, attachment.network()));
            }
        }
        for (var kind : List.of(ObjectKind.SECRET, ObjectKind.CONFIG)) {
            for (var file : ContentRow.references(spec, kind)) {
                if (ContentRow.named(state, kind, file.name()).stream()
                        .noneMatch(row -> file.version().equals(Optional.of(row.version())))) {
                    missing.add(new Subject(kind, file.name()));
                }
            }
        }
        return missing;
    }

    static boolean isPredefined(String network) {
        return PREDEFINED.contains(network);
    }

    private void checkNetwork(String name) {
        boolean declared = draft.spec().networks().stream()
                .anyMatch(network -> network.name().equals(name));
        if (!declared
                && !PREDEFINED.contains(name)
                && Owners.network(draft.state(), name).isEmpty()) {
            var known = Owners.networks(draft.state()).map(network -> network.name());
            refuse(new Subject(ObjectKind.NETWORK, name), Nearest.to(name, known));
        }
    }

    private List<FileReference> pinned(
            ObjectKind kind, List<FileReference> files, SortedMap<String, ContentVersion> stackVersions) {
        var pinned = new ArrayList<FileReference>();
        for (var file : files) {
            var version = file.version()
                    .filter(pin -> isStored(kind, file.name(), pin))
                    .or(() -> Optional.ofNullable(stackVersions.get(file.name())))
                    .or(() -> external(kind, file.name()));
            if (version.isPresent()) {
                pinned.add(file.pinned(version.get()));
            } else if (!isDeclared(kind, file.name())) {
                var known = ContentRow.live(draft.state(), kind).map(ContentRow::name);
                refuse(new Subject(kind, file.name()), Nearest.to(file.name(), known));
            }
        }
        return pinned;
    }

    /**
     * Whether the pinned version is still stored. If so, the reference stays pinned to it even if newer versions exist.
     */
    private boolean isStored(ObjectKind kind, String name, ContentVersion pin) {
        return ContentRow.named(draft.state(), kind, name).stream()
                .anyMatch(row -> row.version().equals(pin));
    }

    private Optional<ContentVersion> external(ObjectKind kind, String name) {
        var rows = ContentRow.named(draft.state(), kind, name);
        return rows.stream()
                .filter(this::inRevision)
                .findFirst()
                .or(() -> rows.isEmpty() ? Optional.empty() : Optional.of(rows.getLast()))
                .map(ContentRow::version);
    }

    /**
     * Whether the stack's current revision references this version. A stack uses that version of its own secret or
     * config, even if it is not the newest.
     */
    private boolean inRevision(ContentRow row) {
        return draft.revision()
                .filter(revision -> revision.secrets().contains(new SecretId(row.id()))
                        || revision.configs().contains(new ConfigId(row.id())))
                .isPresent();
    }

    /** Whether the object is declared in the compose files, in which case it was already refused for another reason. */
    private boolean isDeclared(ObjectKind kind, String name) {
        return kind == ObjectKind.SECRET
                ? draft.spec().secrets().stream()
                        .anyMatch(secret -> secret.name().equals(name))
                : draft.spec().configs().stream()
                        .anyMatch(config -> config.name().equals(name));
    }

    private void refuse(Subject subject, Optional<String> nearest) {
        if (missing.add(subject)) {
            draft.refusals.add(
                    draft.isStackPlan()
                            ? new Refusal.ExternalMissing(subject, nearest)
                            : new Refusal.Unknown(subject, nearest));
        }
    }
}
