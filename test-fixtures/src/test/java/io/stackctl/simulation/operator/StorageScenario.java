package io.stackctl.simulation.operator;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.control.request.OperateServices;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Container;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.invariant.WritesAreSeen;
import io.stackctl.simulation.operator.StorageFile.Kind;
import io.stackctl.simulation.operator.StorageFile.Setting;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.DeployRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Runs a {@link StorageScript} through the real handlers, on three nodes whose programs write files. {@link WritesAreSeen} checks
 * that no data is lost, and this class that storage holds a service no more than it must.
 */
public final class StorageScenario implements Invariant {
    private static final int NODES = 3;
    private static final int TASK_HISTORY = 5;
    private static final Duration QUIET_TIME = Duration.ofSeconds(20);
    private static final Duration LONGEST_REST = Duration.ofMinutes(3);

    /** One world of this many compares each tick with one that has no cache. */
    private static final int THOROUGH = 7;

    public final World world;

    private final Handlers handlers;
    private final WritesAreSeen oracle = new WritesAreSeen();
    private final Path project;
    private StorageFile file;

    /** From an accepted {@code -V} or {@code detach} until a release has settled, it is open which files the service gets. */
    private boolean discarding;

    private boolean atRest;

    /** @param project as for {@link StorageFile} */
    public StorageScenario(long seed, Coverage coverage, Path project) {
        this.project = project;
        file = new StorageFile(Kind.IMAGE, project);
        world = new World(seed, coverage, new ArrayList<>(), seed % THOROUGH == 0);
        world.invariants.addAll(List.of(this, oracle));
        handlers = new Handlers(world);
        OperatorScenario.formCluster(world, NODES, TASK_HISTORY);
        world.settle(Duration.ofSeconds(1));
    }

    /** Throws a {@link Violation} if a promise is broken. In the end, a working release on a healthy cluster must run. */
    public void run(List<String> script) {
        script.forEach(this::run);
        List.of("return", "activate", "rest", "constrain none", "release good never", "start", "rest")
                .forEach(this::run);
        Violation.unless(running().size() == file.replicas, "the service does not recover: %s", tasks());
    }

    private void run(String command) {
        String[] words = command.strip().split(" ", -1);
        boolean wasAtRest = atRest;
        atRest = false;
        if (Long.getLong("simulation.seed") != null) {
            System.out.println(world.now + " " + tasks() + "\n> " + command);
        }
        switch (words[0]) {
            case "mount" -> file = new StorageFile(constant(Kind.class, words[1]), project);
            case "release" -> release(words[1], words[2]);
            case "fail" -> failRelease(words[1], wasAtRest);
            case "toggle" -> toggle(constant(Setting.class, words[1]));
            case "renew" ->
                discarding |=
                        deploy(file.request().setRenewAnonymousVolumes(true)).isPresent()
                                && (file.kind == Kind.IMAGE || file.kind == Kind.ANONYMOUS);
            case "scale" -> {
                file.replicas = Integer.parseInt(words[1]);
                deploy(file.request());
            }
            case "constrain" -> {
                file.node = words[1].equals("none") ? "" : words[1];
                deploy(file.request());
            }
            case "restart" -> service().ifPresent(this::restart);
            case "stop", "start" ->
                submit(new OperateServices(
                        handlers.id(), constant(Operation.class, words[0]), List.of(StorageFile.STACK)));
            case "rm" -> submit(new StackRequests.Remove(handlers.id(), List.of(StorageFile.STACK), false));
            case "drain" -> drain(node(words[1]), wasAtRest);
            case "activate" -> world.agents.keySet().forEach(node -> setAvailability(node, Node.Availability.ACTIVE));
            case "lose" -> lose(agent(node(words[1])));
            case "return", "reboot" ->
                world.agents.values().stream()
                        .filter(agent -> !agent.up())
                        .forEach(agent -> bringBack(agent, words[0].equals("reboot")));
            case "crash" -> world.agents.values().forEach(Agent::crashAll);
            case "leader" -> world.leader.change();
            case "wait" -> world.settle(Duration.ofMillis(Long.parseLong(words[1])));
            case "rest" -> rest();
            default -> throw new IllegalArgumentException(command);
        }
        world.settle(Duration.ofMillis(100));
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    /** Follows the service's present spec, because a deploy can be refused or rolled back. */
    @Override
    public void afterCommit(World unused) {
        Optional<ServiceSpec> spec = service().map(world.state::spec);
        if (discarding || spec.filter(this::givesUpData).isPresent()) {
            oracle.giveUp(world, _ -> true);
            discarding &= !hasSettled();
        } else if (file.kind == Kind.HOST) {
            spec.ifPresent(found -> oracle.giveUp(world, node -> !allows(found, node)));
        }
    }

    private boolean givesUpData(ServiceSpec spec) {
        List<MountSpec> mounts = AnonymousVolumes.mounts(spec);
        return spec.labels().containsKey(MountSpec.Volume.DISPOSABLE_LABEL)
                || (file.kind != Kind.IMAGE && mounts.isEmpty())
                || (!mounts.isEmpty() && mounts.stream().allMatch(MountSpec::readOnly));
    }

    private static boolean allows(ServiceSpec spec, NodeId node) {
        return spec.placement().constraints().stream()
                .allMatch(constraint -> constraint.value().equals(node.value()));
    }

    private boolean hasSettled() {
        return world.state
                .stacks()
                .values()
                .flatMap(stack -> stack.current().stream())
                .anyMatch(revision -> revision.result() == StackRevision.Result.SETTLED);
    }

    private void release(String behavior, String writes) {
        file.behavior = behavior;
        file.writes = constant(Images.Writes.class, writes);
        file.version++;
        deploy(file.request());
    }

    /** Releases an image that cannot start. A healthy single replica must get its old image back, unless the new one has written. */
    private void failRelease(String writes, boolean wasAtRest) {
        List<ServiceSpec> before = running();
        boolean healthy = wasAtRest
                && hasSettled()
                && before.size() == 1
                && file.replicas == 1
                && file.node.isEmpty()
                && usableNodes().size() == NODES;
        release("broken", writes);
        rest();
        if (healthy
                && before.getFirst().container().image().startsWith("good")
                && oracle.writes().stream().noneMatch(write -> WritesAreSeen.version(write.spec()) == file.version)) {
            world.coverage.count("rollback checked");
            Violation.unless(
                    running().stream()
                            .map(WritesAreSeen::version)
                            .toList()
                            .equals(List.of(WritesAreSeen.version(before.getFirst()))),
                    "a release that wrote nothing is not rolled back: %s",
                    tasks());
        }
    }

    private void toggle(Setting setting) {
        if (!file.settings.remove(setting)) {
            file.settings.add(setting);
        }
        deploy(file.request());
    }

    private Optional<List<Hazard>> deploy(DeployRequest.Builder request) {
        boolean detaches = file.kind != Kind.IMAGE
                && file.settings.contains(Setting.UNMOUNTED)
                && !file.settings.contains(Setting.DISPOSABLE)
                && service().isPresent()
                && oracle.hasKnownData();
        Optional<List<Hazard>> accepted = submit(
                RequestReader.read(request.setRequestId(handlers.id().value()).build(), world.state));
        if (accepted.isPresent() && detaches) {
            world.coverage.count("detach checked");
            Violation.unless(
                    accepted.get().stream().anyMatch(hazard -> hazard.kind() == Hazard.Kind.DETACH) || staysMounted(),
                    "removing the mount of data is no hazard");
        }
        discarding |= accepted.isPresent() && file.settings.contains(Setting.UNMOUNTED);
        return accepted;
    }

    /** An anonymous volume with data stays mounted, as if the image declared it. */
    private boolean staysMounted() {
        return world.leader
                .withPendingRequests()
                .services()
                .values()
                .anyMatch(live -> !AnonymousVolumes.mounts(
                                world.leader.withPendingRequests().spec(live))
                        .isEmpty());
    }

    /** Accepts every hazard, and returns them. Empty if the request is refused nevertheless. */
    private <T> Optional<List<Hazard>> submit(Request<T> request) {
        boolean accepted = handlers.queryOnce(request).isPresent();
        List<Hazard> hazards = !accepted && handlers.plan(request) instanceof Request.Planned.Refused<T>(var why)
                ? why.hazards()
                : List.of();
        if (!hazards.isEmpty()) {
            accepted = handlers.queryOnce(NestedRequests.accepting(request, HazardText.tokens(hazards)))
                    .isPresent();
        }
        world.coverage.count(accepted ? "accepted" : "refused");
        return accepted ? Optional.of(hazards) : Optional.empty();
    }

    private void restart(Service live) {
        ServiceSpec spec = world.state.spec(live);
        submit(handlers.update(live, spec.withForceUpdate(spec.forceUpdate() + 1), false));
    }

    /** A drain may leave a replica where its data is, but must not take it down. */
    private void drain(NodeId node, boolean wasAtRest) {
        int before = running().size();
        boolean healthy = wasAtRest && hasSettled() && usableNodes().size() == NODES && runsGoodImage();
        setAvailability(node, Node.Availability.DRAIN);
        if (healthy && world.chance(0.5)) {
            rest();
            world.coverage.count("drain checked");
            Violation.unless(running().size() == before, "the drain has stopped a replica: %s", tasks());
        }
    }

    private void setAvailability(NodeId node, Node.Availability availability) {
        submit(new NodeRequests.Update(
                handlers.id(),
                node.value(),
                Optional.of(availability),
                Optional.empty(),
                Map.of(),
                List.of(),
                false,
                new TreeSet<>()));
    }

    /** The node's programs keep running. */
    private void lose(Agent agent) {
        agent.cut();
        world.after(EditedCluster.LOSS_DETECTION, () -> {
            if (!agent.up()) {
                setState(agent.node(), Node.State.DOWN);
            }
        });
    }

    private void bringBack(Agent agent, boolean rebooted) {
        oracle.returned(agent.node(), world.now);
        agent.reconnect(rebooted);
        setState(agent.node(), Node.State.READY);
    }

    private void setState(NodeId id, Node.State state) {
        Node node = world.leader.withPendingRequests().nodes().get(id).orElseThrow();
        world.leader.request(new Change.PutNode(node.with(new Node.NodeStatus(state, "", ""), world.now)));
    }

    private void rest() {
        Instant start = world.now;
        Revision before;
        do {
            before = world.state.revision();
            world.settle(QUIET_TIME);
        } while (!world.state.revision().equals(before)
                && world.now.isBefore(start.plus(isCrashLoop() ? QUIET_TIME : LONGEST_REST)));
        atRest = true;
        oracle.checkAtRest(world);
        if (isHeldWithoutData()) {
            // A recent failure delays a move, whatever the storage.
            world.settle(Defaults.PROGRESS_DEADLINE.plus(LONGEST_REST));
            Violation.unless(!isHeldWithoutData(), "storage without data holds a replica: %s", tasks());
        }
    }

    /** Storage that is unwritten or given up must hold no replica on a lost or drained node. */
    private boolean isHeldWithoutData() {
        ServiceSpec spec = service()
                .filter(live -> !live.stopped() && runsGoodImage())
                .map(world.state::spec)
                .orElse(null);
        boolean unwritten = oracle.writes().isEmpty();
        if (spec == null || !(unwritten || givesUpData(spec))) {
            return false;
        }

        List<NodeId> usable =
                usableNodes().stream().filter(node -> allows(spec, node)).toList();
        long moved = usable.stream()
                .flatMap(node -> agent(node).containers.values().stream())
                .filter(Container::live)
                .count();
        if (!usable.isEmpty() && usable.size() < NODES) {
            world.coverage.count(unwritten ? "unwritten move checked" : "given-up move checked");
        }
        return !usable.isEmpty() && !spec.mode().equals(new Mode.Replicated((int) moved));
    }

    private boolean isCrashLoop() {
        return service()
                .filter(live -> !Images.good(Images.behavior(world.state.spec(live)))
                        && !(live.progress() instanceof Progress.Rolling))
                .isPresent();
    }

    private boolean runsGoodImage() {
        return service()
                .filter(live -> Images.good(Images.behavior(world.state.spec(live)))
                        && !(live.progress() instanceof Progress.Paused))
                .isPresent();
    }

    private List<NodeId> usableNodes() {
        return world.state
                .nodes()
                .values()
                .filter(node -> node.availability() == Node.Availability.ACTIVE
                        && agent(node.id()).up())
                .map(Node::id)
                .toList();
    }

    /** The spec of each task whose program runs. */
    private List<ServiceSpec> running() {
        return world.tasks().stream()
                .filter(task -> task.node()
                        .map(node -> agent(node).containers.get(task.key()))
                        .filter(container -> container.phase == Phase.RUNNING)
                        .isPresent())
                .map(task -> world.state.spec(task.spec()))
                .toList();
    }

    /** {@code own} is the node of the newest task that has one. */
    private NodeId node(String name) {
        return name.equals("own")
                ? world.tasks().reversed().stream()
                        .flatMap(task -> task.node().stream())
                        .findFirst()
                        .orElse(world.agents.firstKey())
                : new NodeId(name);
    }

    private Agent agent(NodeId node) {
        return Objects.requireNonNull(world.agents.get(node));
    }

    private Optional<Service> service() {
        return world.service(StorageFile.SERVICE);
    }

    private String tasks() {
        return service().map(live -> live.progress().getClass().getSimpleName()).orElse("")
                + world.tasks().stream().map(this::describe).collect(Collectors.joining());
    }

    private String describe(Task task) {
        return "\n        %s of %s, %s on %s: %s/%s %s %s %s"
                .formatted(
                        task.id().value(),
                        task.slot().suffix(),
                        world.state.spec(task.spec()).container().image(),
                        task.node().map(NodeId::value).orElse("no node"),
                        task.desired(),
                        task.phase(),
                        task.status().writtenStorage().values(),
                        task.status().unwritten().values(),
                        task.waiting().orElse(""));
    }
}
