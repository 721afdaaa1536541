package io.stackctl.report;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Task;
import io.stackctl.report.WaitAdvice.Topic;
import io.stackctl.rollout.ProgressDeadline;
import io.stackctl.rollout.SlotWait;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.text.BriefDuration;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the settings that have kept the new tasks of a service from serving for a long time. */
record SlowStarts(StackStatus status, ServiceState service) {
    /** Longer than the default grace period, whose end {@link KilledTask} explains. */
    private static final Duration SLOW_STOP = Duration.ofSeconds(15);

    /** The API version of Docker Engine 25. */
    private static final int[] START_INTERVAL_API = {1, 44};

    Stream<WaitAdvice> advice() {
        return SlotTasks.all(service.tasks()).stream()
                .filter(slotTasks ->
                        slotTasks.newest().alive() && slotTasks.newest().occupiesSlot())
                .flatMap(slotTasks -> Stream.concat(
                        SlotWait.of(slotTasks, slotTasks.newest()).stream()
                                .flatMap(wait -> about(wait, slotTasks).stream()),
                        aboutHealthCheck(slotTasks.newest()).stream()));
    }

    private Optional<WaitAdvice> about(SlotWait wait, SlotTasks slotTasks) {
        return switch (wait) {
            case SlotWait.OldTask _ ->
                slotTasks.tasks().stream()
                        .filter(ProgressDeadline::isStopping)
                        .findFirst()
                        .flatMap(old -> aboutOldTask(old, slotTasks.newest()));
            case SlotWait.LeaseExpiry _ ->
                advise(Topic.LEASE, "the new task waits until the old task's lease expires; x-lease sets that time")
                        .filter(_ -> hasWaited(slotTasks.newest(), TaskWaits.MIN_REPORTED_WAIT));
            // The advice belongs to the slot or the service that uses this time.
            case SlotWait.Turn _, SlotWait.Dependency _, SlotWait.NamespaceOwner _, SlotWait.StorageWriter _ ->
                Optional.empty();
            // No setting shortens these, and the task's recorded reason names the obstacle.
            case SlotWait.Transfer _, SlotWait.Restore _, SlotWait.LostNode _, SlotWait.Obstacle _ -> Optional.empty();
        };
    }

    private Optional<WaitAdvice> aboutOldTask(Task old, Task next) {
        Duration drain = service.spec().timings().drain();
        if (old.serving() instanceof Serving.Draining(Instant until, var _)) {
            boolean isLong = !status.at().isBefore(until.minus(drain).plus(TaskWaits.MIN_REPORTED_WAIT));
            return advise(
                            Topic.DRAIN,
                            "the old task gets " + BriefDuration.of(drain)
                                    + " to finish its connections; x-drain sets that time")
                    .filter(_ -> isLong);
        }
        if (old.shouldRun() || old.stopFailure().isPresent() || !hasWaited(next, drain.plus(SLOW_STOP))) {
            return Optional.empty();
        }
        return advise(Topic.SLOW_STOP, "the old task has not exited yet; its stop_grace_period limits that wait");
    }

    private Optional<WaitAdvice> aboutHealthCheck(Task task) {
        if (!TaskWaits.awaitsHealthCheck(task) || !hasWaited(task, TaskWaits.MIN_REPORTED_WAIT)) {
            return Optional.empty();
        }
        Optional<Node> node = status.nodes().stream()
                .filter(candidate -> task.node().equals(Optional.of(candidate.id())))
                .findFirst();
        Optional<Duration> interval = setting(Healthcheck::interval);
        boolean isFrequent = interval.filter(time -> time.compareTo(TaskWaits.MIN_REPORTED_WAIT) <= 0)
                .isPresent();
        if (isFrequent || node.isEmpty() || awaitsOnlyItsPorts(task)) {
            return Optional.empty();
        }
        String first = "the engine runs the first health check only after "
                + interval.map(this::describeInterval).orElse("the image's interval, or 30s if it sets none");
        boolean hasStartInterval = setting(Healthcheck::startInterval).isPresent();
        Optional<Node.Engine> oldEngine = node.get().description().engine().filter(SlowStarts::lacksStartInterval);
        if (oldEngine.isPresent() && hasStartInterval) {
            return advise(
                    Topic.HEALTH_CHECK,
                    "Docker Engine " + oldEngine.get().version() + " on "
                            + TaskDescriptions.hostname(node.get().id(), status.nodes())
                            + " ignores start_interval, so " + first
                            + "; shorten healthcheck.interval, or upgrade to Docker Engine 25 or later");
        }
        boolean checksEarly =
                oldEngine.isEmpty() && setting(Healthcheck::startPeriod).isPresent();
        if (checksEarly || task.status().health().failedCheck().isPresent()) {
            return Optional.empty();
        }
        if (hasStartInterval) {
            return advise(
                    Topic.HEALTH_CHECK,
                    "start_interval applies only during a start_period, so " + first
                            + "; set healthcheck.start_period");
        }
        return advise(Topic.HEALTH_CHECK, first + "; shorten healthcheck.interval");
    }

    /** The agent checks such a task as soon as it listens, so a shorter interval would not help. */
    private boolean awaitsOnlyItsPorts(Task task) {
        ServiceSpec spec = service.spec();
        boolean hasPorts = !task.predecessorPorts().isEmpty()
                || spec.ports().stream().anyMatch(port -> port.protocol() == PortSpec.Protocol.TCP);
        return hasPorts
                && setting(Healthcheck::startInterval).isEmpty()
                && SharedNamespaces.of(spec).isEmpty()
                && spec.container().labels().keySet().stream().noneMatch(key -> key.startsWith("traefik."));
    }

    private String describeInterval(Duration interval) {
        Duration deadline = service.spec().timings().progressDeadline();
        return BriefDuration.of(interval)
                + (interval.compareTo(deadline) >= 0
                        ? ", which is too late for the x-progress-deadline of " + BriefDuration.of(deadline)
                        : "");
    }

    /** As for the engine, zero means that the value is not set. */
    private Optional<Duration> setting(Function<Healthcheck, Optional<Duration>> value) {
        return service.spec().container().healthcheck().flatMap(value).filter(Duration::isPositive);
    }

    private static boolean lacksStartInterval(Node.Engine engine) {
        if (!engine.apiVersion().matches("\\d{1,4}\\.\\d{1,4}")) {
            return false;
        }
        int[] version = Arrays.stream(engine.apiVersion().split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
        return Arrays.compare(version, START_INTERVAL_API) < 0;
    }

    private boolean hasWaited(Task task, Duration time) {
        return !status.at().isBefore(task.status().at().plus(time));
    }

    private Optional<WaitAdvice> advise(Topic topic, String text) {
        return Optional.of(new WaitAdvice(service.shortName(), topic, text));
    }
}
