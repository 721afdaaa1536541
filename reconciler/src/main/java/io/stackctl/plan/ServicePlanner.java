package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.release.Scaling;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plans the services of a stack: which are created, updated or left unchanged. */
final class ServicePlanner {
    private final PlanDraft draft;
    private final References references;
    private final ServiceTransition transition;

    ServicePlanner(PlanDraft draft, References references) {
        this.draft = draft;
        this.references = references;
        this.transition = ServiceTransition.of(draft);
    }

    void plan() {
        draft.spec().services().forEach(this::plan);
        var wantedNames = new TreeSet<String>();
        draft.spec().services().forEach(wanted -> wantedNames.add(wanted.name()));
        Owners.services(draft.state(), draft.stackId())
                .filter(service -> !service.preDeploy())
                .filter(service -> !wantedNames.contains(service.name()))
                .forEach(this::keepOrPrune);
    }

    private void plan(ServiceSpec fromFile) {
        var wanted = references.resolved(fromFile);
        // A deploy removes the stack's old pre-deploy jobs, which frees their names.
        var live = draft.liveService(wanted.name())
                .filter(service -> !(service.preDeploy() && draft.owns(service.stack())));
        if (live.isEmpty()) {
            create(wanted);
        } else if (draft.owns(live.get().stack())) {
            compare(live.get(), wanted);
        } else {
            draft.refuseNameInUse(
                    new Subject(ObjectKind.SERVICE, wanted.name()), live.get().stack());
        }
    }

    void create(ServiceSpec requested) {
        var spec = AnonymousVolumePlanner.forNewService(draft, VolumeDrivers.keepExisting(draft, requested));
        draft.put(PlannedService.created(draft.newService(draft.newKey(), spec, transition.newRollout(spec)), spec));
        draft.steps.add(new PlanStep.Create(
                new Subject(ObjectKind.SERVICE, spec.name()), TaskCounts.wanted(draft.state(), spec)));
    }

    private void compare(Service live, ServiceSpec fromFile) {
        var running = draft.state().spec(live);
        long forceUpdate = running.forceUpdate() + (draft.options().forceRecreate() ? 1 : 0);
        compare(live, running, Images.withKnownDigest(fromFile, running).withForceUpdate(forceUpdate));
    }

    /** The secrets and configs of {@code requested} must already be pinned to versions. */
    void compare(Service live, ServiceSpec running, ServiceSpec requested) {
        var withVolumes = AnonymousVolumePlanner.forChangedService(
                draft, live, running, VolumeDrivers.keepExisting(draft, requested));
        var wanted = withoutRespelling(live, running, withVolumes);
        if (!ModeText.of(running.mode()).equals(ModeText.of(wanted.mode()))) {
            draft.refusals.add(
                    new Refusal.ModeChange(live.name(), ModeText.of(running.mode()), ModeText.of(wanted.mode())));
            return;
        }
        if (!Images.equalIgnoringPlatforms(running, wanted)) {
            change(live, running, wanted);
        } else if (transition.startsStoppedService(live)) {
            Service started = transition.started(live, wanted);
            draft.put(PlannedService.changed(draft.state(), live, started, wanted));
            draft.steps.add(ServiceStartStep.step(draft.state(), started, running, wanted));
        } else if (transition.resumes(live, wanted)) {
            resume(live, running, wanted);
        } else if (transition.endedTasks(live, wanted) > 0) {
            draft.put(PlannedService.changed(draft.state(), live, transition.restarted(live, wanted), running));
            draft.steps.add(ServiceStartStep.restartEndedStep(
                    draft.state(), live, running, wanted, transition.endedTasks(live, wanted)));
        } else {
            draft.keep(live, PlanStep.Keep.Reason.UNCHANGED);
        }
    }

    /**
     * A deploy of an equivalent spec leaves the service as it is. An update of a single service stores the spec without
     * replacing tasks, because Engine API clients expect to read back what they wrote.
     */
    private ServiceSpec withoutRespelling(Service live, ServiceSpec running, ServiceSpec wanted) {
        boolean respelled = draft.isStackPlan()
                && !Images.equalIgnoringPlatforms(running, wanted)
                && Images.equalIgnoringPlatforms(
                        ProjectLabels.comparableWith(wanted, running)
                                .withUnsetOf(wanted)
                                .normalized(),
                        ProjectLabels.comparableWith(running, wanted).normalized());
        if (!respelled) {
            return wanted;
        }
        // The deploy resumes a failed rollout, and the tasks that it replaces get the file's defaults.
        return Release.failure(live).isPresent() ? running.withUnsetOf(wanted) : running;
    }

    private void resume(Service live, ServiceSpec running, ServiceSpec wanted) {
        Service resumed = transition.resumed(live, wanted);
        draft.put(PlannedService.changed(draft.state(), live, resumed, wanted));
        Effect effect = Effects.of(draft.state(), resumed, running, running);
        draft.steps.add(new PlanStep.Change(
                Subject.of(live), List.of(), effect instanceof Effect.TasksReplaced ? effect : new Effect.Resumed()));
    }

    private void change(Service live, ServiceSpec running, ServiceSpec wanted) {
        var base = draft.isStackPlan() ? live : withScaledRollbackSpec(live, running, wanted);
        var updated = transition.updated(base, running, wanted, draft.nextVersion(live));
        if (draft.options().forceRecreate()) {
            updated = updated.recreated();
        }
        draft.put(PlannedService.changed(draft.state(), live, updated, wanted));
        draft.steps.add(step(live, updated, running, wanted));
    }

    private PlanStep step(Service live, Service updated, ServiceSpec running, ServiceSpec wanted) {
        if (transition.startsStoppedService(live)) {
            return ServiceStartStep.step(draft.state(), updated, running, wanted);
        }
        if (live.stopped() && draft.isStackPlan()) {
            return new PlanStep.Change(
                    Subject.of(updated), SpecDiff.between(running, wanted).fields(), Effect.IN_PLACE);
        }
        return ServiceStartStep.changeStep(
                draft.state(), updated, running, wanted, transition.endedTasks(live, wanted));
    }

    /** Scaling during an update also scales the spec that the service would roll back to, so that a failed update keeps the replica count. */
    private Service withScaledRollbackSpec(Service live, ServiceSpec running, ServiceSpec wanted) {
        boolean updating = live.progress() instanceof Progress.Rolling || live.progress() instanceof Progress.Paused;
        var previous = live.previous().flatMap(version -> draft.state().specs().get(new SpecKey(live.id(), version)));
        if (!updating
                || previous.isEmpty()
                || !Scaling.only(running, wanted)
                || Scaling.only(previous.get(), running)) {
            return live;
        }
        var version = draft.nextVersion(live);
        draft.changes.add(new Change.PutSpec(
                new SpecKey(live.id(), version), previous.get().withMode(wanted.mode())));
        return live.withPrevious(version);
    }

    /**
     * Returns the ports of the new spec. A target port keeps the published port that was dynamically assigned to it.
     */
    static List<PortSpec> ports(Service live, ServiceSpec running, ServiceSpec wanted) {
        var declared = new TreeMap<Integer, List<PortSpec>>();
        for (PortSpec port : running.ports()) {
            port.published()
                    .ifPresent(number -> declared.computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(port));
        }
        var assigned = new TreeMap<Integer, List<PortSpec>>();
        for (PortSpec port : live.ports()) {
            if (port.published().isPresent()
                    && !declared.getOrDefault(port.published().get(), List.of()).contains(port)) {
                assigned.computeIfAbsent(port.target(), _ -> new ArrayList<>()).add(port);
            }
        }
        return wanted.ports().stream()
                .map(port -> withNumber(port, assigned.getOrDefault(port.target(), List.of())))
                .toList();
    }

    /** Takes the number out of {@code assigned}, which has the unused ones of the port's target. */
    private static PortSpec withNumber(PortSpec wanted, List<PortSpec> assigned) {
        if (wanted.published().isPresent()) {
            return wanted;
        }
        for (var port : assigned) {
            if (port.protocol() == wanted.protocol() && port.mode() == wanted.mode()) {
                assigned.remove(port);
                return wanted.withPublished(port.published());
            }
        }
        return wanted;
    }

    private void keepOrPrune(Service live) {
        if (draft.skipped().contains(live)) {
            draft.skipped().keep(live);
        } else if (draft.options().prune()) {
            int tasks = (int) draft.state()
                    .tasks()
                    .of(live.id())
                    .values()
                    .filter(Task::alive)
                    .count();
            draft.steps.add(new PlanStep.Remove(Subject.of(live), tasks, PlanStep.Remove.Reason.PRUNED));
        } else {
            draft.keep(live, PlanStep.Keep.Reason.NOT_IN_FILES);
        }
    }
}
