package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.StopCause;
import io.stackctl.release.RunTemplates;
import io.stackctl.rollout.ServiceClients;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The rule that a deploy or a rollback leaves a service stopped if a user has stopped it, and its exceptions. */
public final class StoppedServices {
    private static final StopCause CONFIRMED = new StopCause.ByUser(true);

    private StoppedServices() {}

    static boolean isWhollyStopped(ClusterState state, StackId stack) {
        return members(state, stack).allMatch(Service::stopped);
    }

    private static Stream<Service> members(ClusterState state, StackId stack) {
        return Owners.services(state, stack)
                .filter(service -> !service.preDeploy() && !RunTemplates.isTemplate(state.spec(service)));
    }

    /**
     * The full names of the services whose start the deploy asks for: all in a wholly stopped stack, and otherwise the
     * named ones. A named service that does not run yet also starts its dependencies.
     */
    static SortedSet<String> requested(PlanDraft draft) {
        if (!draft.isStackPlan()) {
            return new TreeSet<>();
        }
        var unvisited = new TreeMap<String, ServiceSpec>();
        draft.spec().services().forEach(spec -> unvisited.put(spec.name(), spec));
        if (isWhollyStopped(draft.state(), draft.stackId())) {
            return new TreeSet<>(unvisited.keySet());
        }
        var requested = new TreeSet<String>();
        var queue = new ArrayDeque<>(draft.options().start().stream()
                .filter(name -> draft.liveService(name).map(Service::stopped).orElse(true))
                .toList());
        while (!queue.isEmpty()) {
            ServiceSpec spec = unvisited.remove(queue.remove());
            if (spec != null) {
                requested.add(spec.name());
                spec.dependencies().stream()
                        .flatMap(dependencies -> dependencies.on().keySet().stream())
                        .forEach(name -> queue.add(draft.spec().name() + "_" + name));
            }
        }
        return requested;
    }

    /** What a default rollback of the planned release has to know about the services that were stopped before it. */
    static List<String> startedByRelease(PlanDraft draft) {

        var names = new TreeSet<String>();
        draft.revision()
                .filter(current -> current.result() != StackRevision.Result.SETTLED)
                .ifPresent(unfinished -> names.addAll(unfinished.started()));
        return draft.planned.stream()
                .filter(planned -> !planned.after().stopped()
                        && (names.contains(planned.after().name())
                                || planned.before().filter(Service::stopped).isPresent()))
                .map(planned -> planned.after().name())
                .sorted()
                .toList();
    }

    /** Records which services the deploy starts after its pre-deploy commands. A retry of the deploy starts them too. */
    static List<Change> deferStarts(PlanDraft draft) {
        return awaitDeploy(draft.planned.stream()
                .filter(planned -> !planned.after().stopped())
                .flatMap(planned -> planned.before().stream()));
    }

    /** Whether a call of {@code docker stack deploy} leaves the stopped service as it is. */
    public static boolean staysStoppedInStepwiseDeploy(ClusterState state, Service service) {
        return service.isStoppedByUser()
                && service.stack()
                        .filter(stack -> !isWhollyStopped(state, stack))
                        .isPresent();
    }

    /** After the first call of {@code docker stack deploy}, the later ones could not tell that the whole stack was stopped. */
    static List<Change> deferStepwiseStarts(ClusterState before, ClusterState after, StackId stack) {
        return isWhollyStopped(before, stack) && !isWhollyStopped(after, stack)
                ? awaitDeploy(members(after, stack))
                : List.of();
    }

    private static List<Change> awaitDeploy(Stream<Service> services) {
        return services.filter(Service::isStoppedByUser)
                .<Change>map(service -> new Change.PutService(service.withStopCause(new StopCause.AwaitsDeploy())))
                .toList();
    }

    /** Names the services of a deploy or a rollback that stay stopped, with the command that starts each. */
    static List<String> warnings(PlanDraft draft) {
        return staying(draft)
                .filter(planned -> !draft.skipped().contains(planned.after())
                        && !draft.steps.contains(
                                new PlanStep.Keep(Subject.of(planned.after()), PlanStep.Keep.Reason.NOT_IN_FILES)))
                .map(planned -> warning(planned.after()))
                .toList();
    }

    static String warning(Service service) {
        return "service " + service.name() + " stays stopped; start it with: stackctl start " + service.name();
    }

    static List<Hazard> hazards(PlanDraft draft) {
        List<ServiceSpec> stack =
                draft.planned.stream().map(PlannedService::spec).toList();
        return staying(draft)
                .filter(PlannedService::changesVersion)
                .flatMap(planned -> hazard(
                        planned.after(),
                        planned.spec(),
                        stack,
                        List.of(
                                "To start only this service with its new definition, first deploy with:  --service "
                                        + draft.shortName(planned.spec().name()),
                                "To start every stopped service with the release, write `up` in place of `deploy`"))
                        .stream())
                .toList();
    }

    /** The hazard of a call of {@code docker stack deploy} that changes a service and leaves it stopped. */
    static Optional<Hazard> stepwiseHazard(ClusterState state, Service live, ServiceSpec wanted) {
        List<ServiceSpec> stack = live.stack().stream()
                .flatMap(id -> members(state, id))
                .map(state::spec)
                .toList();
        return hazard(live, wanted, stack, List.of("To have it running, first run: stackctl start " + live.name()));
    }

    /** Stores the consent with each stop that the hazards name, so that it lasts until the service starts. */
    public static List<Change> confirm(ClusterState state, List<Hazard> accepted) {
        if (!Feature.CONFIRMED_STOPS.existsIn(state.settings().format())) {
            return List.of();
        }
        return accepted.stream()
                .filter(hazard -> hazard.kind() == Hazard.Kind.STOPPED)
                .flatMap(hazard -> Owners.service(state, hazard.subject()).stream())
                .filter(Service::isStoppedByUser)
                .<Change>map(service -> new Change.PutService(service.withStopCause(CONFIRMED)))
                .toList();
    }

    private static Stream<PlannedService> staying(PlanDraft draft) {
        return draft.planned.stream()
                .filter(planned -> draft.isStackPlan() && planned.after().isStoppedByUser());
    }

    /** A stopped service has no task that could show whether it listens, so it is assumed to. */
    private static Optional<Hazard> hazard(
            Service stopped, ServiceSpec service, List<ServiceSpec> stack, List<String> remedies) {
        if (stopped.stopCause().equals(CONFIRMED)
                || service.schedule().isPresent()
                || !ServiceClients.exist(service, /* listens= */ true, stack)) {
            return Optional.empty();
        }
        return Optional.of(new Hazard(
                Hazard.Kind.STOPPED,
                service.name(),
                service.name() + " would get its new definition but stay stopped, although it has clients",
                remedies));
    }
}
