package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.leader.LeaderTerm;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.StreamingCalls;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.standby.StandbyWork;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** On the leader, starts the standby work that is due. The cluster state lists work until it is done, so a new leader continues it. */
final class StandbyScheduler {
    private static final int MAX_PAUSE_INTERVALS = 8;

    private final Publisher publisher;
    private final ControlLoop loop;
    private final VolumeNodes nodes;
    private final SyncReservations reservations;
    private final SyncCleanup cleanup;
    private final LeaderJobs background;
    private final JobQueue<StandbyWork.Install> installs = new JobQueue<>();
    private final JobQueue<StandbyWork.Switchover> switchovers = new JobQueue<>();
    private final JobQueue<StandbyWork.CopyJob> copies = new JobQueue<>();

    /** A full copy can take hours, so it does not count toward the limits of the updates. */
    private final JobQueue<StandbyWork.CopyJob> fullCopies = new JobQueue<>();

    StandbyScheduler(
            LeaderJobs background,
            Publisher publisher,
            ControlLoop loop,
            VolumeNodes nodes,
            SyncReservations reservations,
            SyncCleanup cleanup) {
        this.publisher = publisher;
        this.loop = loop;
        this.nodes = nodes;
        this.reservations = reservations;
        this.cleanup = cleanup;
        this.background = background;
    }

    void start() {
        Duration interval = VolumeLimits.STANDBY_POLL_INTERVAL;
        background.poll(interval, MAX_PAUSE_INTERVALS, term -> timed(() -> startDueWork(term)));
        background.poll(interval.multipliedBy(4), MAX_PAUSE_INTERVALS, _ -> timed(cleanup::sweepDueNodes));
        var images = new StandbyImages(background, publisher, loop, nodes);
        background.poll(
                interval.multipliedBy(4), MAX_PAUSE_INTERVALS, term -> timed(() -> images.startDueChecks(term)));
    }

    private static Duration timed(StreamingCalls.Work step) throws StatusException, InterruptedException {
        long startedAt = System.nanoTime();
        step.run();
        return Duration.ofNanos(System.nanoTime() - startedAt);
    }

    private void startDueWork(LeaderTerm term) {
        var jobs = new StandbyJobs(publisher, loop, nodes, term);
        ClusterState state = publisher.state();
        // Copies are stamped with this clock. By a wall clock that was set back, none would become due.
        Instant now = loop.leaderTime().orElseGet(state::at);
        for (var job : installs.update(StandbyWork.dueInstalls(state))) {
            installs.tryStart(
                    job,
                    () -> reservations.tryReserve(job.volumes()),
                    List.of(job.node()),
                    () -> jobs.install(job, () -> installs.isDue(job)));
        }
        for (var job : switchovers.update(StandbyWork.dueSwitchovers(state, now))) {
            List<String> volumes = LiveMove.group(state, job.volumes().getFirst(), job.from());
            switchovers.tryStart(
                    job,
                    () -> reservations.tryReserve(volumes),
                    List.of(job.from(), job.to()),
                    () -> jobs.switchOver(job, volumes, () -> switchovers.isDue(job)));
        }
        List<StandbyWork.CopyJob> due = StandbyWork.dueCopies(state, now);
        startCopies(
                jobs, copies, due.stream().filter(job -> job.keep().isPresent()).toList());
        startCopies(
                jobs,
                fullCopies,
                due.stream().filter(job -> job.keep().isEmpty()).toList());
    }

    private void startCopies(StandbyJobs jobs, JobQueue<StandbyWork.CopyJob> queue, List<StandbyWork.CopyJob> due) {
        for (var job : queue.update(due)) {
            queue.tryStart(
                    job,
                    () -> reservations.tryReserve(job),
                    List.of(job.from(), job.to()),
                    () -> jobs.copy(job, reservations.isBesideMove(job), () -> queue.isDue(job)));
        }
    }

    /** The due jobs of one kind, in the order in which they became due, so that none starves at the limits. */
    private final class JobQueue<J> {
        private final Set<J> due = new LinkedHashSet<>();
        private final Map<J, List<NodeId>> running = new HashMap<>();

        /** Returns the jobs that are waiting to start. */
        synchronized List<J> update(List<J> jobs) {
            due.retainAll(new HashSet<>(jobs));
            due.addAll(jobs);
            return due.stream().filter(job -> !running.containsKey(job)).toList();
        }

        synchronized boolean isDue(J job) {
            return due.contains(job);
        }

        synchronized void tryStart(
                J job,
                Supplier<Optional<Reservation<SyncReservations.Claim>>> reserve,
                List<NodeId> involved,
                StreamingCalls.Work work) {
            if (running.size() >= VolumeLimits.MAX_STANDBY_JOBS
                    || involved.stream().anyMatch(this::isAtLimit)) {
                return;
            }
            Optional<Reservation<SyncReservations.Claim>> reservation = reserve.get();
            if (reservation.isEmpty()) {
                return;
            }
            running.put(job, involved);
            background.start(() -> {
                try (var _ = reservation.get()) {
                    work.run();
                } finally {
                    finish(job);
                }
            });
        }

        private boolean isAtLimit(NodeId node) {
            return running.values().stream()
                            .filter(involved -> involved.contains(node))
                            .count()
                    >= VolumeLimits.MAX_STANDBY_JOBS_PER_NODE;
        }

        private synchronized void finish(J job) {
            running.remove(job);
            due.remove(job);
        }
    }
}
