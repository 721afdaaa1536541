package io.stackctl.simulation.engine;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.reason.WaitReason;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.StageTrace;
import io.stackctl.reconcile.Tick;
import io.stackctl.report.StackStatus;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.TaskTimings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/*
 * The reconciler has no test switches. A bug is reintroduced by hiding from the reconciler the state that the buggy
 * code ignored, and then undoing that distortion in its output.
 */
/** Known bugs that the simulation must detect. */
public enum PlantedBug {
    /** The control, which shows that planting alone violates nothing. */
    NONE,

    /** A failed slot counts toward the rollout's parallelism forever, blocking the other slots. */
    FAILED_SLOT_KEEPS_ITS_PLACE {
        @Override
        Task seen(ClusterState state, Task task) {
            return AlteredRecords.with(
                    task,
                    task.version(),
                    task.creationOrder(),
                    task.notBefore(),
                    task.attempts().early(0));
        }

        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec,
                    spec.update(),
                    spec.rollback(),
                    new TaskTimings(
                            spec.timings().drain(),
                            Duration.ofDays(99),
                            spec.timings().lease()));
        }
    },
    /** With start-first, the new task and the old task wait for each other. */
    START_FIRST_WAITS_FOR_THE_OLD {
        @Override
        Task seen(ClusterState state, Task task) {
            boolean waits = task.desired() == Desired.READY
                    && task.after().isEmpty()
                    && AlteredRecords.others(state, task).stream().anyMatch(Task::occupiesSlot);
            return waits
                    ? AlteredRecords.with(
                            task,
                            task.version(),
                            task.creationOrder(),
                            task.notBefore().plus(Duration.ofDays(99)),
                            task.attempts())
                    : task;
        }
    },
    /** A rollback replaces every slot, also those that still have a task of the right version. */
    ROLLBACK_REPLACES_WHAT_IS_RIGHT {
        @Override
        Task seen(ClusterState state, Task task) {
            var service = state.services().get(task.service());
            boolean kept = service.isPresent()
                    && service.get().progress() instanceof Progress.Rolling rolling
                    && rolling.direction() == Progress.Direction.BACK
                    && task.creationOrder().compareTo(rolling.startPosition()) < 0
                    && task.version().equals(service.get().version());
            return kept
                    ? AlteredRecords.with(task, WRONG, task.creationOrder(), task.notBefore(), task.attempts())
                    : task;
        }
    },
    /** A task that fails in a rollout is replaced twice. */
    RESTARTED_AND_UPDATED {
        @Override
        void respond(ClusterState state, Ids ids, List<Change> changes) {
            for (var change : List.copyOf(changes)) {
                if (change instanceof Change.PutTask(var task)
                        && state.tasks().get(task.key()).isEmpty()
                        && task.attempts().total() > 0
                        && state.services().get(task.service()).orElseThrow().progress() instanceof Progress.Rolling) {
                    changes.add(new Change.PutTask(AlteredRecords.twin(task, new TaskId(ids.next()))));
                }
            }
        }
    },
    /** Two tasks of a slot are created at the same instant, so neither is older. */
    BORN_AT_THE_SAME_INSTANT {
        @Override
        Task seen(ClusterState state, Task task) {
            return AlteredRecords.with(
                    task, task.version(), new CreationOrder(Revision.ZERO, 0), task.notBefore(), task.attempts());
        }
    },
    /** A load balancer change counts as applied as soon as it is committed, whatever the nodes have reported. */
    RUNNING_COUNTS_AS_SERVING {
        @Override
        Observed seen(ClusterState state, Observed observed) {
            var observations = new TreeMap<>(observed.nodes());
            state.nodes()
                    .keys()
                    .forEach(id -> observations.put(
                            id, new Observed.NodeObservation(true, new Revision(Long.MAX_VALUE), observed.now())));
            return new Observed(
                            observed.now(),
                            observed.since(),
                            observations,
                            observed.cronEvaluator(),
                            Collections.emptySortedSet(),
                            Duration.ZERO)
                    .withWallOffset(observed.wallOffset());
        }
    },
    /** Restarts are not counted. */
    RESTARTS_WITHOUT_A_CAP {
        @Override
        Task seen(ClusterState state, Task task) {
            return AlteredRecords.with(task, task.version(), task.creationOrder(), task.notBefore(), Attempts.NONE);
        }
    },
    /** One slot more than the parallelism. */
    PARALLELISM_OFF_BY_ONE {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec,
                    AlteredRecords.oneMore(spec.update()),
                    AlteredRecords.oneMore(spec.rollback()),
                    spec.timings());
        }
    },
    /** Replacements continue whatever their failures. */
    FAILURES_IGNORED {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec, spec.update().with(Rollout.OnFailure.CONTINUE), spec.rollback(), spec.timings());
        }
    },

    /** A rollout waits for a slot without a node until its progress deadline. */
    UNPLACED_SLOT_AWAITED {
        @Override
        Task seen(ClusterState state, Task task) {
            return task.waitsFor(WaitReason.Unschedulable.class)
                    ? AlteredRecords.with(
                            task,
                            task.version(),
                            task.creationOrder(),
                            task.notBefore(),
                            new Attempts(1, 1, 0, List.of()))
                    : task;
        }
    },

    /** Rebalancing moves all tasks at once. */
    BALANCE_WITHOUT_STEPS {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec, AlteredRecords.parallel(spec.update(), 0), spec.rollback(), spec.timings());
        }
    },
    /** A task that must not run twice is replaced as soon as its node counts as down. */
    LEASE_NOT_WAITED_FOR {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            var pace = new TaskTimings(spec.timings().drain(), spec.timings().progressDeadline());
            return AlteredRecords.with(spec, spec.update(), spec.rollback(), pace);
        }
    },
    /** A new leader assumes that a node that has not contacted it yet has been silent for a long time. */
    LEASE_COUNTED_FROM_BEFORE_THE_ELECTION {
        @Override
        Observed seen(ClusterState state, Observed observed) {
            return new Observed(
                            observed.now(),
                            Instant.EPOCH,
                            observed.nodes(),
                            observed.cronEvaluator(),
                            Collections.emptySortedSet(),
                            Duration.ZERO)
                    .withWallOffset(observed.wallOffset());
        }
    },
    /** A rollout finishes as soon as all tasks are serving, ignoring the monitor period. */
    MONITOR_CUT_SHORT {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec,
                    AlteredRecords.pace(spec.update(), true, false),
                    AlteredRecords.pace(spec.rollback(), true, false),
                    spec.timings());
        }
    },
    /** The next slot is updated as soon as the previous one is serving, ignoring the delay. */
    DELAY_CUT_SHORT {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec,
                    AlteredRecords.pace(spec.update(), false, true),
                    AlteredRecords.pace(spec.rollback(), false, true),
                    spec.timings());
        }
    },
    /** Start-first stops the old task of a slot as soon as the new one can be started. */
    START_FIRST_STOPS_FIRST {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(
                    spec,
                    AlteredRecords.stopFirst(spec.update()),
                    AlteredRecords.stopFirst(spec.rollback()),
                    spec.timings());
        }
    },
    /** A pause lasts only until the next tick looks for outdated slots. */
    PAUSE_FORGOTTEN {
        @Override
        Service seen(Service service) {
            return service.progress() instanceof Progress.Paused ? service.with(Progress.SETTLED) : service;
        }
    },
    /** A service that was stopped gets its tasks back in the next tick. */
    STOP_FORGOTTEN {
        @Override
        Service seen(Service service) {
            return service.started(service.progress(), service.updatedAt());
        }
    },
    /** An update continues past its canary without being promoted. */
    CANARY_FORGOTTEN {
        @Override
        Service seen(Service service) {
            return service.withCanary(Optional.empty());
        }
    },
    /** A deploy continues as soon as its pre-deploy command has been started. */
    PRE_DEPLOY_NOT_WAITED_FOR {
        @Override
        Service seen(Service service) {
            return service.preDeploy() ? service.with(Progress.SETTLED) : service;
        }
    },
    /** Starting a scheduled run does not record the time of the next run. */
    TURN_TAKEN_TWICE {
        @Override
        void respond(ClusterState state, Ids ids, List<Change> changes) {
            changes.replaceAll(change -> change instanceof Change.PutService(var service)
                            && state.services()
                                    .get(service.id())
                                    .flatMap(Service::due)
                                    .isPresent()
                    ? new Change.PutService(service.due(
                            state.services().get(service.id()).orElseThrow().due()))
                    : change);
        }
    },
    /** A migration whose node is lost starts elsewhere, from the beginning. */
    LOST_TASK_RUNS_TWICE {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return spec.restart().condition() == Restart.Condition.NONE
                    ? AlteredRecords.with(
                            spec, new Restart(Restart.Condition.ON_FAILURE, Duration.ZERO, 0, Duration.ZERO))
                    : spec;
        }
    },
    /** Dependencies are not waited for. */
    DEPENDENCIES_FORGOTTEN {
        @Override
        ServiceSpec seen(ServiceSpec spec) {
            return AlteredRecords.with(spec, spec.update(), spec.rollback(), spec.timings(), Optional.empty());
        }
    },
    /** A stack rollback restores only the service that failed. */
    STACK_GOES_BACK_IN_PART {
        @Override
        void respond(ClusterState state, Ids ids, List<Change> changes) {
            boolean goesBack = changes.stream()
                    .anyMatch(change -> change instanceof Change.PutStack(var stack)
                            && stack.current().flatMap(StackRevision::restores).isPresent());
            changes.removeIf(change -> goesBack
                    && change instanceof Change.PutService(var service)
                    && service.progress() instanceof Progress.Rolling);
        }
    },
    /** A service's virtual IP is treated as free and is allocated to a task. */
    SERVICE_ADDRESS_GIVEN_TO_A_TASK {
        @Override
        void respond(ClusterState state, Ids ids, List<Change> changes) {
            changes.replaceAll(change -> change instanceof Change.PutTask(var task)
                            && state.tasks()
                                    .get(task.key())
                                    .map(Task::addresses)
                                    .orElse(List.of())
                                    .isEmpty()
                    ? new Change.PutTask(task.addressed(task.addresses().stream()
                            .map(given -> new TaskAddress(given.network(), serviceOn(state, given)))
                            .toList()))
                    : change);
        }

        private static Ipv4Address serviceOn(ClusterState state, TaskAddress given) {
            return state.services()
                    .values()
                    .flatMap(service -> Optional.ofNullable(service.addresses().get(given.network())).stream())
                    .findFirst()
                    .orElse(given.address());
        }
    },
    /** A service never releases the virtual IPs of networks that it has left. */
    SERVICE_ADDRESS_NEVER_GIVEN_BACK {
        @Override
        void respond(ClusterState state, Ids ids, List<Change> changes) {
            changes.replaceAll(change -> change instanceof Change.PutService(var service)
                    ? new Change.PutService(service.withAddresses(kept(state, service)))
                    : change);
            changes.removeIf(change -> change instanceof Change.PutService(var service)
                    && state.services().get(service.id()).equals(Optional.of(service)));
        }

        private static SortedMap<NetworkId, Ipv4Address> kept(ClusterState state, Service service) {
            var kept = new TreeMap<>(service.addresses());
            state.services().get(service.id()).ifPresent(before -> kept.putAll(before.addresses()));
            return kept;
        }
    },
    /** A client that waits for four tasks checks slots 1 to 4, whichever slots the cluster has kept. */
    SLOTS_COUNTED_FROM_ONE {
        @Override
        StackStatus seen(StackStatus reported) {
            var services =
                    reported.services().stream().map(AlteredRecords::firstSlots).toList();
            return new StackStatus(
                    reported.revision(),
                    reported.name(),
                    reported.phase(),
                    reported.stackRevision(),
                    services,
                    reported.nodes(),
                    reported.at(),
                    reported.rollbackReason());
        }
    };

    private static final SpecVersion WRONG = new SpecVersion(999_999);

    Task seen(ClusterState state, Task task) {
        return task;
    }

    ServiceSpec seen(ServiceSpec spec) {
        return spec;
    }

    Service seen(Service service) {
        return service;
    }

    Observed seen(ClusterState state, Observed observed) {
        return observed;
    }

    void respond(ClusterState state, Ids ids, List<Change> changes) {}

    /** Returns the status as a client with this bug sees it. */
    StackStatus seen(StackStatus reported) {
        return reported;
    }

    /** Runs a tick as a reconciler with this bug would. */
    Tick tick(ClusterState state, Observed observed, Ids ids, StageTrace.Listener listener) {
        var shown = state;
        for (var key : state.specs().keys().toList()) {
            shown = shown.with(new Change.PutSpec(key, seen(state.spec(key))));
        }
        for (var task : state.tasks().values().toList()) {
            var seen = seen(state, task);
            shown = shown.with(new Change.PutTask(seen));
            if (seen.version().equals(WRONG)) {
                var spec = state.spec(task.spec());
                var other = spec.withContainer(spec.container().withImage("another"));
                shown = shown.with(new Change.PutSpec(new SpecKey(task.service(), WRONG), other));
            }
        }
        for (var service : state.services().values().toList()) {
            shown = shown.with(new Change.PutService(seen(service)));
        }
        var tick = StageTrace.tick(shown, seen(state, observed), ids, listener);
        var changes = new ArrayList<Change>();
        for (var change : tick.changes()) {
            if (!(change instanceof Change.RemoveSpec(var key) && key.version().equals(WRONG))) {
                changes.add(setRight(state, change));
            }
        }
        respond(state, ids, changes);
        return new Tick(changes, tick.wakeAt());
    }

    private Change setRight(ClusterState state, Change change) {
        if (change instanceof Change.PutService(var service)) {
            var real = state.services().get(service.id());
            if (real.map(this::seen).equals(real)) {
                return change;
            }
            boolean deceived = real.map(this::seen).map(Service::progress).equals(Optional.of(service.progress()));
            return new Change.PutService(real.map(was -> AlteredRecords.right(service, was, deceived))
                    .orElse(service));
        }
        if (!(change instanceof Change.PutTask(var task))) {
            return change;
        }
        var real = state.tasks().get(task.key());
        if (real.isPresent()) {
            var was = real.get();
            var shown = seen(state, was);
            if (shown.equals(was)) {
                return change;
            }
            // Undo only what the bug altered, and keep what the reconciler changed.
            var notBefore = task.notBefore().equals(shown.notBefore()) ? was.notBefore() : task.notBefore();
            return new Change.PutTask(
                    AlteredRecords.with(task, was.version(), was.creationOrder(), notBefore, was.attempts()));
        }
        if (task.version().equals(WRONG)) {
            var version = state.services().get(task.service()).orElseThrow().version();
            return new Change.PutTask(
                    AlteredRecords.with(task, version, task.creationOrder(), task.notBefore(), task.attempts()));
        }
        return change;
    }
}
