package io.stackctl.plan;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SourceLabel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans the secrets and configs that a stack owns. They are immutable: new content becomes a new version next to the
 * old version, and the services that reference the name are pinned to it.
 */
final class ContentPlanner {
    private record Declaration(String name, SortedMap<String, String> labels, Optional<ContentVersion> version) {}

    private final PlanDraft draft;
    private final ObjectKind kind;
    private final TreeMap<String, ContentVersion> versions = new TreeMap<>();

    private ContentPlanner(PlanDraft draft, ObjectKind kind) {
        this.draft = draft;
        this.kind = kind;
    }

    /** Adds the plan steps, and returns the version of each secret that the stack declares, by name. */
    static SortedMap<String, ContentVersion> secrets(PlanDraft draft) {
        var declared = draft.spec().secrets().stream()
                .map(spec -> new Declaration(spec.name(), spec.labels(), spec.version()))
                .toList();
        return new ContentPlanner(draft, ObjectKind.SECRET).plan(declared);
    }

    static SortedMap<String, ContentVersion> configs(PlanDraft draft) {
        var declared = draft.spec().configs().stream()
                .map(spec -> new Declaration(spec.name(), spec.labels(), spec.version()))
                .toList();
        return new ContentPlanner(draft, ObjectKind.CONFIG).plan(declared);
    }

    private SortedMap<String, ContentVersion> plan(List<Declaration> declarations) {
        declarations.forEach(this::plan);
        for (var row : objectsInCurrentRevision()) {
            if (declarations.stream().noneMatch(declared -> declared.name().equals(row.name()))) {
                keepOrPrune(row);
            }
        }
        return versions;
    }

    private void plan(Declaration declared) {
        var subject = new Subject(kind, declared.name());
        var rows = ContentRow.named(draft.state(), kind, declared.name());
        var foreign = rows.stream().filter(row -> !draft.owns(row.stack())).findFirst();
        if (foreign.isPresent()) {
            draft.refuseNameInUse(subject, foreign.get().stack());
            return;
        }
        if (declared.version().isEmpty()) {
            draft.refusals.add(new Refusal.ContentMissing(subject));
            return;
        }
        var version = declared.version().get();
        versions.put(declared.name(), version);
        var current = objectsInCurrentRevision().stream()
                .filter(row -> row.name().equals(declared.name()))
                .findFirst();
        var sameVersion =
                rows.stream().filter(row -> row.version().equals(version)).findFirst();
        if (sameVersion.isPresent()) {
            reuse(declared, sameVersion.get());
        } else if (!create(declared, version)) {
            return;
        }
        draft.steps.add(step(subject, declared, version, current));
    }

    private PlanStep step(Subject subject, Declaration declared, ContentVersion version, Optional<ContentRow> current) {
        if (current.isEmpty()) {
            return new PlanStep.Create(subject, 0);
        }
        if (!current.get().version().equals(version)) {
            return new PlanStep.NewVersion(
                    subject,
                    ContainerFields.shortVersion(current.get().version().value()),
                    ContainerFields.shortVersion(version.value()),
                    usedBy(declared.name()),
                    ArchiveConfigs.isArchive(version)
                            ? changedFiles(declared, current.get().version(), version)
                            : List.of());
        }
        if (!current.get().labels().equals(declared.labels())) {
            return new PlanStep.Change(
                    subject, SpecDiff.betweenLabels(current.get().labels(), declared.labels()), Effect.IN_PLACE);
        }
        return new PlanStep.Keep(subject, PlanStep.Keep.Reason.UNCHANGED);
    }

    private List<FieldChange> changedFiles(Declaration declared, ContentVersion before, ContentVersion after) {
        var source = SourceLabel.of(declared.labels()).map(SourceLabel::path).orElse(declared.name());
        return content(declared.name(), before)
                .flatMap(old ->
                        content(declared.name(), after).map(updated -> ArchiveDiff.between(source, old, updated)))
                .orElse(List.of());
    }

    private Optional<Bytes> content(String config, ContentVersion version) {
        return draft.contents()
                .get(new Contents.Key(kind, config, version))
                .or(() -> draft.state()
                        .configs()
                        .values()
                        .filter(stored ->
                                stored.name().equals(config) && stored.version().equals(version))
                        .findFirst()
                        .map(StoredConfig::content));
    }

    private List<String> usedBy(String name) {
        return draft.spec().services().stream()
                .filter(service -> ContentRow.references(service, kind).stream()
                        .anyMatch(file -> file.name().equals(name)))
                .map(service -> draft.shortName(service.name()))
                .toList();
    }

    private void reuse(Declaration declared, ContentRow row) {
        addToRevision(row.id());
        if (!row.labels().equals(declared.labels())) {
            switch (kind) {
                case SECRET ->
                    draft.state()
                            .secrets()
                            .get(new SecretId(row.id()))
                            .ifPresent(old -> put(declared, row.id(), old.version(), old.sealed()));
                case CONFIG ->
                    draft.state()
                            .configs()
                            .get(new ConfigId(row.id()))
                            .ifPresent(old -> put(declared, row.id(), old.version(), old.content()));
                case SERVICE, NETWORK, STACK -> throw new IllegalStateException("not a secret or config: " + kind);
            }
        }
    }

    private boolean create(Declaration declared, ContentVersion version) {
        var content = draft.contents().get(new Contents.Key(kind, declared.name(), version));
        if (content.isEmpty()) {
            draft.refusals.add(new Refusal.ContentMissing(new Subject(kind, declared.name())));
            return false;
        }
        var id = draft.context().ids().next();
        addToRevision(id);
        put(declared, id, version, content.get());
        return true;
    }

    private void put(Declaration declared, String id, ContentVersion version, Bytes content) {
        var owner = Optional.of(draft.stackId());
        var createdAt = createdAt(id);
        draft.changes.add(
                kind == ObjectKind.SECRET
                        ? new Change.PutSecret(new StoredSecret(
                                new SecretId(id),
                                owner,
                                declared.name(),
                                version,
                                declared.labels(),
                                content,
                                createdAt))
                        : new Change.PutConfig(new StoredConfig(
                                new ConfigId(id),
                                owner,
                                declared.name(),
                                version,
                                declared.labels(),
                                content,
                                createdAt)));
    }

    private Instant createdAt(String id) {
        return ContentRow.live(draft.state(), kind)
                .filter(row -> row.id().equals(id))
                .map(ContentRow::createdAt)
                .findFirst()
                .orElse(draft.context().now());
    }

    private void keepOrPrune(ContentRow row) {
        if (draft.skipped().usesContent(kind, row.name()) || isDeclaredExternal(row.name())) {
            draft.steps.add(new PlanStep.Keep(row.subject(), PlanStep.Keep.Reason.UNCHANGED));
            addToRevision(row.id());
            return;
        }
        // Compose files do not declare the configs that store uploaded bind mounts (archives), so an archive is removed
        // with the last bind mount that uses it.
        boolean unusedArchive = ArchiveConfigs.isArchive(row.version()) && !isUsedByOrphanedService(row.name());
        if (draft.options().prune() || unusedArchive) {
            // The object itself is deleted once no task or retained revision needs it.
            draft.steps.add(new PlanStep.Remove(row.subject(), 0, PlanStep.Remove.Reason.PRUNED));
        } else {
            draft.steps.add(new PlanStep.Keep(row.subject(), PlanStep.Keep.Reason.NOT_IN_FILES));
            addToRevision(row.id());
        }
    }

    /** Whether a service that is no longer in the compose files references the name. */
    private boolean isUsedByOrphanedService(String name) {
        return draft.state()
                .services()
                .values()
                .filter(service -> !service.removing() && !service.preDeploy() && draft.owns(service.stack()))
                .filter(service -> draft.spec().services().stream()
                        .noneMatch(spec -> spec.name().equals(service.name())))
                .flatMap(service -> ContentRow.references(draft.state().spec(service), kind).stream())
                .anyMatch(file -> file.name().equals(name));
    }

    /**
     * Whether the compose files declare the object as external. Such an object is not pruned, even if this stack
     * created it. An exported stack's compose file declares the stack's objects that way.
     */
    private boolean isDeclaredExternal(String name) {
        var external = kind == ObjectKind.SECRET
                ? draft.spec().externalSecrets()
                : draft.spec().externalConfigs();
        return external.contains(name);
    }

    private void addToRevision(String id) {
        if (kind == ObjectKind.SECRET) {
            draft.secrets.add(new SecretId(id));
        } else {
            draft.configs.add(new ConfigId(id));
        }
    }

    /** The objects that the stack's current revision references. */
    private List<ContentRow> objectsInCurrentRevision() {
        var rows = new ArrayList<ContentRow>();
        draft.revision().ifPresent(revision -> {
            if (kind == ObjectKind.SECRET) {
                addSecrets(revision, rows);
            } else {
                addConfigs(revision, rows);
            }
        });
        return rows;
    }

    private void addSecrets(StackRevision revision, List<ContentRow> rows) {
        revision.secrets()
                .forEach(id ->
                        draft.state().secrets().get(id).map(ContentRow::of).ifPresent(rows::add));
    }

    private void addConfigs(StackRevision revision, List<ContentRow> rows) {
        revision.configs()
                .forEach(id ->
                        draft.state().configs().get(id).map(ContentRow::of).ifPresent(rows::add));
    }
}
