package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.release.JoinedChange;
import io.stackctl.release.Release;
import io.stackctl.release.ReleaseOperation;
import io.stackctl.release.Scaling;
import io.stackctl.release.Transition;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Determines how a change to a single service affects the release of its stack. */
final class ManualEdit {
    private final Service live;
    private final Optional<Release> release;
    private final ReleaseOperation operation;
    private final String command;

    private ManualEdit(
            ClusterState state, Service live, String command, Function<Release, ReleaseOperation> operation) {
        this.live = live;
        this.command = command;
        this.release = Release.of(state, live);
        this.operation = release.map(operation).orElse(ReleaseOperation.EDIT_OTHER_SERVICE);
    }

    /** {@code command} is the name shown in the history, such as {@code update}. */
    static ManualEdit update(ClusterState state, Service live, ServiceSpec wanted, String command) {
        return new ManualEdit(state, live, command, release -> {
            if (live.preDeploy()) {
                return ReleaseOperation.EDIT_PRE_DEPLOY;
            }
            if (command.equals("update") && Scaling.only(state.spec(live), wanted)) {
                return ReleaseOperation.SCALE;
            }
            return isChangedByRelease(release, live)
                    ? ReleaseOperation.UPDATE_CHANGED_SERVICE
                    : ReleaseOperation.EDIT_OTHER_SERVICE;
        });
    }

    static ManualEdit removal(ClusterState state, Service live) {
        return new ManualEdit(state, live, "rm", release -> {
            if (live.preDeploy()) {
                return Release.succeeded(live)
                        ? ReleaseOperation.EDIT_OTHER_SERVICE
                        : ReleaseOperation.REMOVE_PRE_DEPLOY;
            }
            boolean inRevision = release.key(live.id()).isPresent();
            return inRevision && isChangedByRelease(release, live)
                    ? ReleaseOperation.REMOVE_CHANGED_SERVICE
                    : ReleaseOperation.EDIT_OTHER_SERVICE;
        });
    }

    private static boolean isChangedByRelease(Release release, Service live) {
        return release.undecided() && release.changes(live.id());
    }

    private Transition transition() {
        return release.map(found -> found.on(operation)).orElse(Transition.APPLY);
    }

    Optional<Refusal> refusal() {
        return release.filter(_ -> transition() == Transition.REFUSE)
                .map(found -> live.preDeploy()
                        ? new Refusal.PreDeployIsFixed(live.name())
                        : new Refusal.PreDeployRuns(
                                found.stack().name(), found.revision().number()));
    }

    /**
     * Returns the service's planned changes, followed by the changes to its stack's release. {@code after} is the
     * service as planned.
     */
    List<Change> changes(List<Change> planned, Service after, PlanContext context) {
        var changes = new ArrayList<>(planned);
        release.ifPresent(found -> {
            switch (transition()) {
                case JOIN ->
                    changes.add(new Change.PutStack(Revisions.withRestoring(
                            found.cluster(), found.stack(), revisionIncludingEdit(found, after, context))));
                case CANCEL -> {
                    var afterRemoval = new Release(found.cluster().with(planned), found.stack(), found.revision());
                    changes.addAll(FailedRelease.cancel(
                            afterRemoval, "service " + live.name() + " was removed", context.now(), context.ids()));
                }
                case APPLY, RESIZE -> {}
                case BEGIN, SUPERSEDE, UNDO, RESTORE, REFUSE ->
                    throw new IllegalStateException(transition() + " for " + operation);
            }
        });
        return changes;
    }

    private StackRevision revisionIncludingEdit(Release found, Service after, PlanContext context) {
        var unfinished = found.revision();
        var services = new TreeMap<>(unfinished.services());
        services.replaceAll((_, key) -> key.service().equals(live.id()) ? after.spec() : key);
        services.values().removeIf(key -> after.removing() && key.service().equals(live.id()));
        return new StackRevision(
                unfinished.number() + 1,
                context.now(),
                context.author(),
                JoinedChange.message(command, live, unfinished),
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(services),
                unfinished.networks(),
                unfinished.secrets(),
                unfinished.configs(),
                StackRevision.Result.ROLLING,
                unfinished.onFailure(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.ManualChange(),
                unfinished.inputs(),
                unfinished.started());
    }
}
