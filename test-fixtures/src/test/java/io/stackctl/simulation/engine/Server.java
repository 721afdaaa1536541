package io.stackctl.simulation.engine;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.TaskKey;
import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.agent.task.ListeningPortCheck;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.view.Frontend;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A program that opens ports, as the real agent's port check observes it. A health check passes once the program listens on any port. */
final class Server {
    private final World world;
    private final Agent agent;
    private final TaskKey key;
    private final Container container;
    private final ListeningPortCheck portCheck = new ListeningPortCheck();
    private Container namespaceOwner;
    private final Instant startedAt;
    private boolean exited;
    private boolean checkScheduled;

    Server(World world, Agent agent, TaskKey key, Container container) {
        this.world = world;
        this.agent = agent;
        this.key = key;
        this.container = container;
        namespaceOwner = container;
        startedAt = world.now;
    }

    void start(String image) {
        joinNamespace();
        exited = Images.exitsAtOnce(image);
        Duration startup = Images.listensLate(image) ? Images.LATE_LISTEN : world.between(200, 2_500);
        if (exited) {
            world.after(world.between(200, 900), () -> agent.fail(key, container));
        } else if (Images.failsAtStart(image)) {
            world.after(startup, () -> agent.fail(key, container));
        } else if (!Images.hangs(image)) {
            world.after(startup, () -> listen(image));
        }
        checkAfter(Duration.ZERO);
    }

    /** A sidecar stays in the namespace that it joined at its start, even if the owner is replaced. */
    private void joinNamespace() {
        Optional<String> owner = spec().map(spec -> SharedNamespaces.of(spec).get(SharedNamespaces.Kind.NETWORK));
        agent.servers.values().stream()
                .filter(other -> owner.isPresent() && !other.hasEnded())
                .filter(other -> owner.equals(other.spec().map(ServiceSpec::name)))
                .max(Comparator.comparing((Server other) -> other.container.slot.equals(container.slot))
                        .thenComparing(other -> other.startedAt))
                .ifPresent(other -> {
                    namespaceOwner = other.container;
                    namespaceOwner.sidecars.add(container);
                });
    }

    private void listen(String image) {
        container.openPorts = Images.ports(image);
        container.loopbackPorts = Images.ports(image, Images.LOOPBACK);
        container.ipv6OnlyPorts = Images.ports(image, Images.IPV6_ONLY);
        var allPorts = new TreeSet<>(container.openPorts);
        if (allPorts.addAll(Images.ports(image, Images.ON_DEMAND))) {
            world.after(Images.DEMAND_DELAY, () -> container.openPorts = allPorts);
        }
        check();
        agent.live(key, container);
    }

    boolean hasEnded() {
        return !container.holdsPorts();
    }

    void check() {
        DesiredNodeState applied = agent.applied.orElseThrow();
        TaskAssignment task = applied.tasks().get(key);
        if (task == null || hasEnded()) {
            return;
        }
        boolean hasHealthCheck = task.spec().container().declaresHealthCheck();
        if (hasHealthCheck
                && container.openPorts.isEmpty()
                && container.loopbackPorts.isEmpty()
                && container.ipv6OnlyPorts.isEmpty()) {
            return;
        }
        if (container.phase == Phase.RUNNING
                && container.reportedPorts.hasFixedPort()
                && portCheck.hasFinished(task, routedPorts(applied))) {
            return;
        }
        ListeningPortCheck.Result result =
                portCheck.check(task, routedPorts(applied), this::sockets, Duration.between(Instant.EPOCH, world.now));
        result.recheckDelay().ifPresent(this::checkAfter);
        boolean becomesReady = container.phase == Phase.STARTING && (hasHealthCheck || result.ready());
        boolean hasNewPorts = (container.phase == Phase.RUNNING || container.phase == Phase.STARTING)
                && !result.ports().equals(container.reportedPorts);
        if (becomesReady || hasNewPorts) {
            container.reportedPorts = result.ports();
            agent.become(key, container, becomesReady ? Phase.RUNNING : container.phase);
        }
    }

    private void checkAfter(Duration delay) {
        if (checkScheduled) {
            return;
        }
        checkScheduled = true;
        world.after(delay, () -> {
            checkScheduled = false;
            check();
        });
    }

    private Optional<OpenPorts> sockets() {
        if (exited) {
            return Optional.empty();
        }
        Set<Integer> ipv6Only = portsOfNamespace(member -> member.ipv6OnlyPorts);
        var external = new TreeSet<>(portsOfNamespace(member -> member.openPorts));
        external.addAll(ipv6Only);
        List<Binding> bindings = ipv6Only.stream()
                .map(port -> new Binding(port, Binding.IPV6_ONLY))
                .toList();
        return Optional.of(new OpenPorts(
                external,
                portsOfNamespace(member -> member.loopbackPorts),
                Optional.of(Set.of()),
                bindings,
                false,
                Optional.empty()));
    }

    /** The kernel lists the listeners of all containers in the network namespace. */
    private Set<Integer> portsOfNamespace(Function<Container, Set<Integer>> ports) {
        return Stream.concat(Stream.of(namespaceOwner), namespaceOwner.sidecars.stream())
                .filter(Container::holdsPorts)
                .flatMap(member -> ports.apply(member).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<ServiceSpec> spec() {
        return agent.applied.map(applied -> applied.tasks().get(key)).map(TaskAssignment::spec);
    }

    private Set<Integer> routedPorts(DesiredNodeState applied) {
        return applied.frontends().stream()
                .filter(frontend -> frontend.protocol() == PortSpec.Protocol.TCP)
                .flatMap(frontend -> frontend.backends().stream())
                .filter(backend -> backend.task().equals(key))
                .map(Frontend.Backend::port)
                .collect(Collectors.toSet());
    }
}
