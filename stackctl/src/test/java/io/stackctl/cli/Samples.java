package io.stackctl.cli;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskId;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.HealthResults;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.report.ServiceState;
import io.stackctl.report.StackStatus;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Lease;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.TaskTimings;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.LegacyTaskText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Builds services and tasks for a sample stack named demo. Times are relative to {@link #START}. */
public final class Samples {
    public static final Instant START = Instant.parse("2026-11-21T12:00:00Z");
    public static final Node NODE_A = node("node-a", Node.State.READY);
    public static final Node NODE_B = node("node-b", Node.State.READY);

    private Samples() {}

    public static Node node(String name, Node.State state) {
        return new Node(
                new NodeId("id-" + name),
                1,
                Node.Role.MANAGER,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(
                        name,
                        new Platform("linux", "x86_64"),
                        2_000_000_000L,
                        1L << 32,
                        new TreeMap<>(),
                        Feature.MINIMUM_FORMAT,
                        Optional.of(new Node.Engine("20.10.24", "1.41", new TreeMap<>(), List.of(), List.of()))),
                new Node.NodeStatus(state, "", "10.0.0.1"),
                START,
                START);
    }

    public static StackStatus status(long revision, StackPhase phase, ServiceState... services) {
        return new StackStatus(
                new Revision(revision),
                "demo",
                phase,
                43,
                List.of(services),
                List.of(NODE_A, NODE_B),
                START.plusSeconds(60),
                Optional.empty());
    }

    public static StackRevision revision(long number, StackRevision.Result result) {
        return new StackRevision(
                number,
                START,
                "tester",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(new TreeMap<>()),
                List.of(),
                List.of(),
                List.of(),
                result,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of());
    }

    /** Builds a service. Defaults: two replicas of {@code app:1}, no health check, settled. */
    public static final class ServiceBuilder {
        private final String name;
        private final List<Task> tasks = new ArrayList<>();
        private Mode mode = new Mode.Replicated(2);
        private Restart.Condition restart = Restart.Condition.ANY;
        private Progress progress = Progress.SETTLED;
        private String image = "app:1";
        private boolean checked;
        private Optional<Healthcheck> customCheck = Optional.empty();
        private Duration delay = Duration.ZERO;
        private Duration monitor = Duration.ofSeconds(5);
        private boolean removing;
        private boolean stopped;
        private Optional<Integer> canary = Optional.empty();
        private Optional<Lease> lease = Optional.empty();
        private long version = 1;
        private int maxPerNode;
        private List<PortSpec> ports = List.of();
        private List<MountSpec> mounts = List.of();

        private ServiceBuilder(String name) {
            this.name = name;
        }

        public ServiceBuilder mode(Mode other) {
            mode = other;
            return this;
        }

        public ServiceBuilder restart(Restart.Condition other) {
            restart = other;
            return this;
        }

        public ServiceBuilder progress(Progress other) {
            progress = other;
            return this;
        }

        public ServiceBuilder image(String other) {
            image = other;
            return this;
        }

        public ServiceBuilder checked() {
            checked = true;
            return this;
        }

        public ServiceBuilder checked(Healthcheck check) {
            customCheck = Optional.of(check);
            return checked();
        }

        public ServiceBuilder paced(Duration otherDelay, Duration otherMonitor) {
            delay = otherDelay;
            monitor = otherMonitor;
            return this;
        }

        public ServiceBuilder removing() {
            removing = true;
            return this;
        }

        public ServiceBuilder canary(int slots) {
            canary = Optional.of(slots);
            return this;
        }

        public ServiceBuilder lease(Duration time) {
            lease = Optional.of(new Lease(time));
            return this;
        }

        public ServiceBuilder stopped() {
            stopped = true;
            return this;
        }

        public ServiceBuilder version(long other) {
            version = other;
            return this;
        }

        public ServiceBuilder maxPerNode(int other) {
            maxPerNode = other;
            return this;
        }

        public ServiceBuilder mounts(MountSpec... others) {
            mounts = List.of(others);
            return this;
        }

        public ServiceBuilder ports(PortSpec... others) {
            ports = List.of(others);
            return this;
        }

        public ServiceBuilder task(TaskBuilder task) {
            tasks.add(task.build(name));
            return this;
        }

        public ServiceState build() {
            var service = new Service(
                    new ServiceId("sid-" + name),
                    Optional.of(new StackId("stack-demo")),
                    "demo_" + name,
                    new SpecVersion(version),
                    Optional.empty(),
                    progress,
                    ports,
                    START,
                    START,
                    removing);
            var now = stopped ? service.stopped(progress, START) : service;
            return new ServiceState(
                    now.withCanary(canary),
                    spec(),
                    tasks,
                    Optional.of("demo"),
                    Optional.empty(),
                    Immutable.emptyMap(),
                    Optional.empty(),
                    List.of());
        }

        private ServiceSpec spec() {
            var check = new Healthcheck(
                    List.of("CMD", "true"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
            var container = new ContainerSpec(
                    image,
                    Command.OF_IMAGE,
                    ContainerDns.DEFAULT,
                    new TreeMap<>(),
                    mounts,
                    List.of(),
                    List.of(),
                    checked ? Optional.of(customCheck.orElse(check)) : Optional.empty(),
                    Optional.empty(),
                    Duration.ofSeconds(10),
                    Privileges.NORMAL,
                    NodeAccess.NONE,
                    Optional.empty());
            var order = lease.isPresent() ? Rollout.Order.STOP_FIRST : Rollout.Order.START_FIRST;
            var rollout = new Rollout(1, delay, monitor, 0, Rollout.OnFailure.PAUSE, order);
            return new ServiceSpec(
                    "demo_" + name,
                    new TreeMap<>(),
                    container,
                    mode,
                    Resources.NONE,
                    new Restart(restart, Duration.ofSeconds(5), 0, Duration.ZERO),
                    rollout,
                    rollout,
                    new Placement(List.of(), List.of(), maxPerNode, List.of()),
                    List.of(),
                    ports,
                    EndpointMode.VIP,
                    new TaskTimings(Duration.ZERO, Duration.ofMinutes(10), lease),
                    Optional.empty(),
                    0);
        }
    }

    public static ServiceBuilder service(String name) {
        return new ServiceBuilder(name);
    }

    /** Builds a task. Defaults: desired state running, version 1, created by the deploy at revision 100. */
    public static final class TaskBuilder {
        private HealthResults health = HealthResults.NONE;
        private TaskActivity activity = TaskActivity.routine("");
        private final Slot slot;
        private Phase phase;
        private Desired desired = Desired.RUNNING;
        private Serving serving = Serving.PENDING;
        private Optional<NodeId> node = Optional.of(NODE_B.id());
        private Optional<String> error = Optional.empty();
        private Optional<Integer> exitCode = Optional.empty();
        private Optional<Instant> runningSince = Optional.empty();
        private Optional<String> waiting = Optional.empty();
        private List<String> warnings = List.of();
        private Instant at = START.plusSeconds(10);
        private Instant notBefore = START;
        private Attempts attempts = Attempts.NONE;
        private long born = 100;
        private long version = 1;
        private String id = "";
        private Optional<TaskId> after = Optional.empty();

        private TaskBuilder(Slot slot, Phase phase) {
            this.slot = slot;
            this.phase = phase;
        }

        public TaskBuilder desired(Desired other) {
            desired = other;
            return this;
        }

        public TaskBuilder on(Optional<NodeId> other) {
            node = other;
            return this;
        }

        public TaskBuilder failed(String why, int code, Duration afterRunning) {
            error = Optional.of(why);
            exitCode = Optional.of(code);
            runningSince = Optional.of(at.minus(afterRunning));
            return this;
        }

        public TaskBuilder error(String why) {
            error = Optional.of(why);
            return this;
        }

        public TaskBuilder processStarted() {
            activity = TaskActivity.PROCESS_STARTED;
            return this;
        }

        public TaskBuilder failedCheck(String output) {
            activity = TaskActivity.PROCESS_STARTED;
            health = HealthResults.of(Optional.of(output), false);
            return this;
        }

        public TaskBuilder warning(String... texts) {
            warnings = List.of(texts);
            return this;
        }

        public TaskBuilder waiting(String why) {
            waiting = Optional.of(why);
            return this;
        }

        public TaskBuilder restart(int number, Instant due) {
            attempts = new Attempts(number, number, 0, List.of());
            notBefore = due;
            return this;
        }

        public TaskBuilder born(long revision) {
            born = revision;
            return this;
        }

        public TaskBuilder version(long other) {
            version = other;
            return this;
        }

        public TaskBuilder id(String other) {
            id = other;
            return this;
        }

        public TaskBuilder after(String predecessor) {
            after = Optional.of(new TaskId(predecessor));
            return this;
        }

        public TaskBuilder exited(int code) {
            exitCode = Optional.of(code);
            return this;
        }

        public TaskBuilder at(Instant other) {
            at = other;
            return this;
        }

        private Task build(String service) {
            String name = switch (slot) {
                case Slot.Replica(int number) -> Integer.toString(number);
                case Slot.OnNode(NodeId on) -> on.value();
            };
            return new Task(
                    new TaskKey(
                            new ServiceId("sid-" + service),
                            new TaskId(id.isEmpty() ? service + "-" + name + "-" + born : id)),
                    new SpecVersion(version),
                    slot,
                    node,
                    desired,
                    new Status(
                                    phase,
                                    at,
                                    TaskActivity.routine(""),
                                    error.map(LegacyTaskText::error),
                                    exitCode,
                                    Optional.of("container"),
                                    runningSince,
                                    List.of(),
                                    false,
                                    List.of(),
                                    new TreeMap<>())
                            .withPhase(phase, at, activity)
                            .withHealth(health)
                            .withTypedWarnings(warnings.stream()
                                    .map(LegacyTaskText::warning)
                                    .toList()),
                    serving,
                    new CreationOrder(new Revision(born), 0),
                    START,
                    after,
                    notBefore,
                    attempts,
                    List.of(),
                    waiting.map(LegacyTaskText::waitReason));
        }
    }

    public static TaskBuilder task(int number, Phase phase) {
        return new TaskBuilder(new Slot.Replica(number), phase);
    }

    public static TaskBuilder taskOn(Node node, Phase phase) {
        return new TaskBuilder(new Slot.OnNode(node.id()), phase).on(Optional.of(node.id()));
    }

    /** Returns a task that is running and in the load balancers. */
    public static TaskBuilder serving(int number) {
        return serving(task(number, Phase.RUNNING));
    }

    public static TaskBuilder serving(TaskBuilder task) {
        task.serving = new Serving.InRotation(new Revision(101));
        task.runningSince = Optional.of(START.plusMillis(7100));
        return task;
    }

    /** Returns a task that exited successfully. */
    public static TaskBuilder completed(int number) {
        var task = task(number, Phase.COMPLETE).desired(Desired.SHUTDOWN);
        task.exitCode = Optional.of(0);
        return task;
    }
}
