package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.release.Release;
import io.stackctl.rollout.Migrations;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Restart;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the migrations and jobs that may still be running on a node that is down. A new run normally waits until the
 * previous one has ended, but only the operator can know that about a lost one.
 */
final class LostRuns {

    private record LostRun(Service service, ServiceSpec spec, Task task, String hostname) {

        /** The service that the compose file defines. */
        String source() {
            return RunOnce.source(spec).orElse(service.name());
        }

        String description() {
            return (service.preDeploy() ? "x-pre-deploy of " : "") + source() + " may still be running on node "
                    + hostname + ", which is down";
        }

        Hazard hazard() {
            return new Hazard(
                    Hazard.Kind.RERUN,
                    source(),
                    description() + ", so a second run would overlap with it",
                    List.of(
                            "Wait until this shows the node as ready:  stackctl node ls",
                            "If it is switched off and will not return, run:  stackctl node rm " + hostname));
        }
    }

    private LostRuns() {}

    /** For a deploy that runs pre-deploy commands. Those of a removed stack with the same name count too. */
    static List<Hazard> hazardsOfCommands(PlanDraft draft) {
        Optional<String> stack = Optional.of(draft.spec().name());
        return hazards(
                draft,
                all(draft.state())
                        .filter(run -> run.service().preDeploy()
                                && Owners.name(draft.state(), run.service().stack())
                                        .equals(stack)));
    }

    /** For the jobs and migration services that the change runs again. A lease already keeps their runs apart. */
    static List<Hazard> hazardsOfServices(PlanDraft draft) {
        return hazards(
                draft,
                all(draft.state())
                        .filter(run -> !run.service().preDeploy()
                                && run.spec().timings().lease().isEmpty())
                        .filter(run -> draft.planned.stream()
                                .anyMatch(planned -> planned.spec()
                                                .name()
                                                .equals(run.service().name())
                                        && startsTasks(planned)
                                        && runsOnce(draft, planned.spec()))));
    }

    /** Describes the release's pre-deploy commands that an abort cannot stop yet. */
    static List<String> ofCanceled(Release release) {
        return all(release.cluster())
                .filter(run -> release.jobs().anyMatch(run.service()::equals))
                .map(run -> run.description() + "; it is stopped when the node returns")
                .toList();
    }

    private static boolean startsTasks(PlannedService planned) {
        return !planned.after().stopped()
                && !planned.rollsBack()
                && (planned.replacesTasks()
                        || planned.before().map(Service::stopped).orElse(true));
    }

    private static boolean runsOnce(PlanDraft draft, ServiceSpec spec) {
        if (spec.mode().job()) {
            return spec.schedule().isEmpty();
        }
        return Migrations.isMigration(
                        draft.spec().name(), spec, draft.planned.stream().map(PlannedService::spec))
                || draft.liveService(spec.name())
                        .filter(live -> Migrations.isMigration(draft.state(), live))
                        .isPresent();
    }

    private static List<Hazard> hazards(PlanDraft draft, Stream<LostRun> runs) {
        return runs.filter(run -> !wasAccepted(draft, run))
                .map(LostRun::hazard)
                .distinct()
                .toList();
    }

    /** The lost task stays in the state after someone has accepted a second run, and must not hold up later deploys. */
    private static boolean wasAccepted(PlanDraft draft, LostRun run) {
        return draft.stack().stream()
                .flatMap(stack -> stack.acceptances().stream())
                .anyMatch(acceptance -> acceptance.at().isAfter(run.task().createdAt())
                        && acceptance.tokens().contains(run.hazard().token()));
    }

    /** A restart policy other than {@code none} already allows a second run. A global task never leaves its node. */
    private static Stream<LostRun> all(ClusterState state) {
        if (state.nodes().values().noneMatch(LostRuns::isDown)) {
            return Stream.empty();
        }
        return state.services()
                .values()
                .filter(service -> state.spec(service).restart().condition() == Restart.Condition.NONE)
                .flatMap(service -> SlotTasks.all(
                                state.tasks().of(service.id()).values().toList())
                        .stream()
                        .map(SlotTasks::newest)
                        .filter(task ->
                                task.slot() instanceof Slot.Replica && task.alive() && task.desired() != Desired.READY)
                        .flatMap(task -> task.node().flatMap(state.nodes()::get).filter(LostRuns::isDown).stream()
                                .map(node -> new LostRun(
                                        service,
                                        state.spec(service),
                                        task,
                                        node.description().hostname()))));
    }

    private static boolean isDown(Node node) {
        return node.status().state() == Node.State.DOWN;
    }
}
