package io.stackctl.simulation.engine;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.TaskKey;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.node.agent.task.ListeningPortCheck;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.view.Frontend;
import io.stackctl.view.NodePicture;
import io.stackctl.view.TaskAssignment;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A program that opens ports, as the real agent's port check observes it. A health check passes once the program listens on any port. */
final class Server {
    private final World world;
    private final Agent agent;
    private final TaskKey key;
    private final Container container;
    private final ListeningPortCheck portCheck = new ListeningPortCheck();
    private Set<Integer> loopbackPorts = Set.of();
    private boolean exited;
    private boolean checkScheduled;

    Server(World world, Agent agent, TaskKey key, Container container) {
        this.world = world;
        this.agent = agent;
        this.key = key;
        this.container = container;
    }

    void start(String image) {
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

    private void listen(String image) {
        container.openPorts = Images.ports(image);
        loopbackPorts = Images.ports(image, Images.LOOPBACK);
        var allPorts = new TreeSet<>(container.openPorts);
        if (allPorts.addAll(Images.ports(image, Images.ON_DEMAND))) {
            world.after(Images.DEMAND_DELAY, () -> container.openPorts = allPorts);
        }
        check();
        agent.live(key, container);
    }

    boolean hasEnded() {
        return !container.live() || container.stopping;
    }

    void check() {
        NodePicture applied = agent.applied.orElseThrow();
        TaskAssignment task = applied.tasks().get(key);
        if (task == null || hasEnded()) {
            return;
        }
        boolean hasHealthCheck = task.spec()
                .container()
                .healthcheck()
                .filter(check -> !check.disabled())
                .isPresent();
        if (hasHealthCheck && container.openPorts.isEmpty() && loopbackPorts.isEmpty()) {
            return;
        }
        ListeningPortCheck.Result result =
                portCheck.check(task, routedPorts(applied), this::sockets, Duration.between(Instant.EPOCH, world.now));
        result.recheckDelay().ifPresent(this::checkAfter);
        boolean becomesReady = container.phase == Phase.STARTING && (hasHealthCheck || result.ready());
        boolean hasNewPorts =
                container.phase == Phase.RUNNING && !result.ports().equals(container.reportedPorts);
        if (becomesReady || hasNewPorts) {
            container.reportedPorts = result.ports();
            agent.become(key, container, Phase.RUNNING);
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
        return exited ? Optional.empty() : Optional.of(new OpenPorts(portsOfNamespace(), loopbackPorts));
    }

    /** The kernel lists the listeners of all containers in the network namespace. */
    private Set<Integer> portsOfNamespace() {
        Optional<String> name = spec().map(ServiceSpec::name);
        var ports = new TreeSet<>(container.openPorts);
        agent.servers.values().stream()
                .filter(other -> !other.hasEnded() && name.isPresent())
                .filter(other -> name.equals(
                        other.spec().map(spec -> SharedNamespaces.of(spec).get(SharedNamespaces.Kind.NETWORK))))
                .forEach(other -> ports.addAll(other.container.openPorts));
        return ports;
    }

    private Optional<ServiceSpec> spec() {
        return agent.applied.map(applied -> applied.tasks().get(key)).map(TaskAssignment::spec);
    }

    private Set<Integer> routedPorts(NodePicture applied) {
        return applied.frontends().stream()
                .filter(frontend -> frontend.protocol() == PortSpec.Protocol.TCP)
                .flatMap(frontend -> frontend.backends().stream())
                .filter(backend -> backend.task().equals(key))
                .map(Frontend.Backend::port)
                .collect(Collectors.toSet());
    }
}
