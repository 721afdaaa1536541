package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Claims;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The deployed services that a partial deploy leaves as they are, together with the objects that they use. */
final class SkippedServices {
    private final PlanDraft draft;
    private final List<Service> services;

    SkippedServices(PlanDraft draft) {
        this.draft = draft;
        var names = new TreeSet<>(draft.context().origin().skippedServices());
        draft.spec().services().forEach(deployed -> names.remove(deployed.name()));
        // A service that an unfinished release is pruning stays a leftover, as its successor may have its storage.
        this.services = release().stream()
                .flatMap(Release::services)
                .filter(live -> names.contains(live.name()))
                .toList();
    }

    private Optional<Release> release() {
        return draft.stack().flatMap(stack -> Release.of(draft.state(), stack));
    }

    boolean contains(Service live) {
        return services.stream().anyMatch(skipped -> skipped.id().equals(live.id()));
    }

    /** Adds the service to the plan. Manual changes to it remain drift, so that a failed release does not undo them. */
    void keep(Service live) {
        draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        Release release = release().orElseThrow();
        if (release.state() == ReleaseState.SETTLED || !release.changes(live.id())) {
            draft.services.put(
                    draft.shortName(live.name()), release.key(live.id()).orElseThrow());
        }
    }

    boolean usesNetwork(String name) {
        return specs().flatMap(spec -> spec.networks().stream())
                .anyMatch(attachment -> attachment.network().equals(name));
    }

    boolean usesContent(ObjectKind kind, String name) {
        return specs().flatMap(spec -> ContentRow.references(spec, kind).stream())
                .anyMatch(file -> file.name().equals(name));
    }

    private Stream<ServiceSpec> specs() {
        return services.stream().flatMap(live -> Claims.of(draft.state(), live));
    }

    /** The origin to store, which names only services that exist. */
    RevisionOrigin origin() {
        if (!services.isEmpty()) {
            return new RevisionOrigin.PartialDeploy(
                    services.stream().map(Service::name).toList());
        }
        RevisionOrigin requested = draft.context().origin();
        return requested instanceof RevisionOrigin.PartialDeploy ? new RevisionOrigin.Requested() : requested;
    }
}
