package io.stackctl.plan;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseState;
import io.stackctl.release.ReservedSpecs;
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
        return services.stream().flatMap(live -> ReservedSpecs.of(draft.state(), live));
    }

    /** The origin to store, which names only services that exist. */
    RevisionOrigin origin() {
        return origin(services.stream());
    }

    /**
     * The origin of a revision that waits for pre-deploy commands. {@link WaitingRevision} does not have the compose
     * files, and would start a service that has left them unless the origin names it.
     */
    RevisionOrigin originOfWaitingRevision() {
        Stream<Service> leftovers =
                draft.planned.stream().map(PlannedService::after).filter(live -> hasLeftFile(live) && isIdle(live));
        return origin(Stream.concat(services.stream(), leftovers));
    }

    private boolean hasLeftFile(Service live) {
        return draft.steps.contains(new PlanStep.Keep(Subject.of(live), PlanStep.Keep.Reason.NOT_IN_FILES));
    }

    /** Whether a deploy that had the service in its files would start or resume it. */
    private boolean isIdle(Service live) {
        var transition = ServiceTransition.of(draft);
        ServiceSpec spec = draft.state().spec(live);
        return live.stopped() || transition.resumes(live, spec) || transition.endedTasks(live, spec) > 0;
    }

    private RevisionOrigin origin(Stream<Service> skipped) {
        List<String> names = skipped.map(Service::name).toList();
        if (!names.isEmpty()) {
            return new RevisionOrigin.PartialDeploy(names);
        }
        RevisionOrigin requested = draft.context().origin();
        return requested instanceof RevisionOrigin.PartialDeploy ? new RevisionOrigin.Requested() : requested;
    }
}
