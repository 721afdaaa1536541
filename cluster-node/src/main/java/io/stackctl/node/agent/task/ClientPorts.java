package io.stackctl.node.agent.task;

import io.stackctl.cluster.TaskAddress;
import io.stackctl.cluster.reason.ListeningPorts.Binding;
import io.stackctl.node.agent.process.OpenPorts;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.PortSpec;
import io.stackctl.view.TaskAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A task's listeners, as its clients see them.
 *
 * @param unreachable the ports that listen only on addresses which their clients certainly do not use
 * @param udp empty if the UDP ports are unknown
 * @param bindings the addresses of the ports that do not listen on all of the task's IPv4 addresses
 */
record ClientPorts(
        Set<Integer> reachable, Set<Integer> unreachable, Optional<Set<Integer>> udp, List<Binding> bindings) {
    static ClientPorts of(TaskAssignment task, OpenPorts open) {
        List<String> addresses = task.addresses().stream()
                .map(address -> address.address().toString())
                .toList();
        var reachable = new TreeSet<Integer>();
        var unreachable = new TreeSet<>(open.loopback());
        var bindings = new ArrayList<Binding>();
        for (int port : new TreeSet<>(open.external())) {
            List<Binding> bound = open.bindings().stream()
                    .filter(binding -> binding.port() == port)
                    .toList();
            if (bound.isEmpty() || coversAll(bound, addresses)) {
                reachable.add(port);
                continue;
            }
            bindings.addAll(bound);
            boolean mayBeUsed = bound.stream()
                    .anyMatch(binding -> binding.isIpv6() ? open.hasIpv6() : mayGetTraffic(task, open, binding));
            (mayBeUsed ? reachable : unreachable).add(port);
        }
        unreachable.removeAll(reachable);
        return new ClientPorts(reachable, unreachable, open.udp(), bindings);
    }

    /** Whether the task is known to have no listener. */
    boolean isEmpty() {
        return reachable.isEmpty()
                && unreachable.isEmpty()
                && udp.filter(Set::isEmpty).isPresent();
    }

    private static boolean coversAll(List<Binding> bound, List<String> addresses) {
        return !addresses.isEmpty()
                && bound.stream().map(Binding::address).toList().containsAll(addresses);
    }

    /** The load balancers connect to a task on the network of its default route. Other clients may use any address, even that of a tunnel. */
    private static boolean mayGetTraffic(TaskAssignment task, OpenPorts open, Binding binding) {
        boolean isBalanced = task.spec().ports().stream()
                .anyMatch(port -> port.protocol() == PortSpec.Protocol.TCP
                        && port.mode() == PortSpec.PublishMode.INGRESS
                        && port.target() == binding.port());
        Optional<Ipv4Address> balanced = task.addresses().stream()
                .map(TaskAddress::address)
                .filter(address -> open.defaultNetwork()
                        .filter(network -> network.contains(address))
                        .isPresent())
                .findFirst();
        return !isBalanced || balanced.isEmpty() || balanced.get().toString().equals(binding.address());
    }
}
