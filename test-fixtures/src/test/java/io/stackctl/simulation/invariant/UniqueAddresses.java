package io.stackctl.simulation.invariant;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;

/** Addresses are unique, networks do not overlap, and no task is scheduled without its addresses and gateways. */
public final class UniqueAddresses implements Invariant {
    @Override
    public void afterCommit(World world) {
        Map<NetworkId, Map<Ipv4Address, Object>> held = new TreeMap<>();
        for (var network : world.state.networks()) {
            held.put(network.id(), new TreeMap<>());
            network.gateways().forEach((node, address) -> hold(held, network, address, node));
            for (var other : world.state.networks()) {
                boolean overlap = network.subnet()
                        .flatMap(a -> other.subnet().map(a::overlaps))
                        .orElse(false);
                Violation.unless(network.id().equals(other.id()) || !overlap, "%s overlaps %s", network, other);
            }
        }
        for (var service : world.state.services()) {
            service.addresses().forEach((id, address) -> {
                var network = world.state.networks().get(id);
                Violation.unless(network.isPresent(), "the network of %s is gone", service);
                hold(held, network.orElseThrow(), address, service);
            });
        }
        for (var task : world.tasks()) {
            if (!task.alive()) {
                continue;
            }
            for (var given : task.addresses()) {
                var network = world.state.networks().get(given.network());
                Violation.unless(network.isPresent(), "the network of %s is gone", task);
                hold(held, network.orElseThrow(), given.address(), task);
                Violation.unless(
                        task.node().isEmpty()
                                || !world.state.nodes().contains(task.node().get())
                                || network.get()
                                        .gateways()
                                        .containsKey(task.node().get()),
                        "no gateway for %s",
                        task);
            }
            int wanted = world.state.spec(task.spec()).networks().size();
            Violation.unless(
                    task.node().isEmpty() || task.addresses().size() == wanted, "placed without addresses: %s", task);
        }
    }

    /** A service releases its virtual IP on networks that it has left, once no rollback can return to them. */
    @Override
    public void atTheEnd(World world) {
        for (var service : world.state.services()) {
            if (service.removing() || !(service.progress() instanceof Progress.Settled)) {
                continue;
            }
            var specs = new ArrayList<ServiceSpec>();
            world.state.specs().forEach((key, spec) -> {
                if (key.service().equals(service.id())) {
                    specs.add(spec);
                }
            });
            for (var id : service.addresses().keySet()) {
                var name = world.state.networks().get(id).orElseThrow().name();
                Violation.unless(
                        specs.stream().anyMatch(spec -> addressed(spec, name)),
                        "%s has left %s, and keeps its address there",
                        service,
                        name);
            }
        }
    }

    private static boolean addressed(ServiceSpec spec, String network) {
        return spec.networks().stream().anyMatch(it -> it.network().equals(network));
    }

    private static void hold(
            Map<NetworkId, Map<Ipv4Address, Object>> held, Network network, Ipv4Address address, Object who) {
        var subnet = network.subnet().orElseThrow();
        Violation.unless(
                subnet.contains(address) && !address.equals(subnet.base()) && !address.equals(subnet.broadcast()),
                "%s has %s, which is not a host address",
                who,
                address);
        var other = held.getOrDefault(network.id(), new TreeMap<>()).put(address, who);
        Violation.unless(other == null, "%s is held by %s and %s", address, other, who);
    }
}
