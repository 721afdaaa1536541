package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.ContentKind;
import io.stackctl.cluster.Bytes;
import io.stackctl.plan.FieldId;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Gives {@code run --build} the file's secrets, configs and uploads. Changed ones become temporary objects under other names, so that
 * the stack's own stay as they are. The managers remove them once no service uses them.
 */
final class RunContents {
    private record Changed(ContentKind kind, String name, Bytes content, Optional<String> templating) {}

    private final ClusterClient client;
    private final ServiceSpec deployed;
    private final StackPlan plan;
    private final List<Changed> changed = new ArrayList<>();

    /** {@code plan} is that of {@code request}, which deploys only this service. */
    RunContents(ClusterClient client, ServiceSpec deployed, Requests.Deploy request, StackPlan plan) {
        this.client = client;
        this.deployed = deployed;
        this.plan = plan;
        request.stack()
                .secrets()
                .forEach(secret ->
                        addIfChanged(ContentKind.SECRET, secret.name(), request.secrets(), secret.templating()));
        request.stack()
                .configs()
                .forEach(config ->
                        addIfChanged(ContentKind.CONFIG, config.name(), request.configs(), config.templating()));
    }

    private void addIfChanged(ContentKind kind, String name, Map<String, Bytes> contents, Optional<String> templating) {
        Bytes content = contents.get(name);
        if (content != null
                && (deployedVersion(kind, name).isEmpty() || planChanges(plan, deployed.name(), kind, name))) {
            changed.add(new Changed(kind, name, content, templating));
        }
    }

    /** After a failed release, the service can have another version than the stack, so that only its own step shows the change. */
    static boolean planChanges(StackPlan plan, String service, ContentKind kind, String name) {
        ObjectKind objectKind = kind == ContentKind.SECRET ? ObjectKind.SECRET : ObjectKind.CONFIG;
        boolean hasNewVersion = plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.NewVersion
                        && step.subject().kind() == objectKind
                        && step.subject().name().equals(name));
        return hasNewVersion
                || FileVersion.changedField(
                                plan, service, kind == ContentKind.SECRET ? FieldId.secret(name) : FieldId.config(name))
                        .isPresent();
    }

    private Optional<ContentVersion> deployedVersion(ContentKind kind, String name) {
        return references(kind, deployed.container()).stream()
                .filter(file -> file.name().equals(name))
                .flatMap(file -> file.version().stream())
                .findFirst();
    }

    private static List<FileReference> references(ContentKind kind, ContainerSpec container) {
        return kind == ContentKind.SECRET ? container.secrets() : container.configs();
    }

    /** Returns a clause that says why the command cannot get the changed contents; empty if it can. */
    Optional<String> obstacle(ServiceSpec spec) {
        for (FileReference file : spec.container().configs()) {
            if (file.mode() == ArchiveConfigs.SYNCED && isChangedArchive(file.name())) {
                return Optional.of(
                        "the changed files at " + file.target() + " would be written to the service's volume");
            }
        }
        return Optional.empty();
    }

    private boolean isChangedArchive(String name) {
        return changed.stream()
                .anyMatch(content ->
                        content.name().equals(name) && content.templating().equals(Optional.of(ArchiveConfigs.DRIVER)));
    }

    /** Stores the changed contents, and returns the spec that uses them. The one-off service must be created soon afterward. */
    ServiceSpec applyTo(ServiceSpec spec) throws ClusterException, InterruptedException {
        ContainerSpec container = spec.container();
        return spec.withContainer(
                container.withFiles(resolve(ContentKind.SECRET, container), resolve(ContentKind.CONFIG, container)));
    }

    private List<FileReference> resolve(ContentKind kind, ContainerSpec container)
            throws ClusterException, InterruptedException {
        var copies = new TreeMap<String, String>();
        for (Changed content : changed) {
            if (content.kind() == kind) {
                copies.put(content.name(), store(content));
            }
        }
        return references(kind, container).stream()
                .map(file -> Optional.ofNullable(copies.get(file.name()))
                        .map(copy -> new FileReference(
                                copy, Optional.empty(), file.target(), file.uid(), file.gid(), file.mode()))
                        // A name alone means the newest version, which a rollback may have rejected.
                        .or(() -> deployedVersion(kind, file.name()).map(file::pinned))
                        .orElse(file))
                .toList();
    }

    /** The name has no underscore, so that no stack needs it. */
    private String store(Changed content) throws ClusterException, InterruptedException {
        String name = "run-" + UUID.randomUUID();
        var labels = new TreeMap<>(Map.of(Namespace.LABEL, plan.stack(), RunOnce.TEMPORARY_LABEL, content.name()));
        client.create(
                content.kind(),
                new Requests.Content(
                        name, labels, content.content(), content.templating().orElse("")));
        return name;
    }
}
