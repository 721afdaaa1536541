package io.stackctl.inspect;

import io.stackctl.template.Value;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A network in the two formats of the Engine API: as a top-level object, and embedded in each attached task.
 *
 * @param options the driver options, including those that the cluster added
 * @param addresses empty until it has a subnet
 * @param ipv6 the IPv6 addresses; empty if it has none
 */
public record InspectedNetwork(
        String id,
        String name,
        Instant createdAt,
        String driver,
        SortedMap<String, String> options,
        SortedMap<String, String> labels,
        boolean internal,
        boolean attachable,
        boolean ingress,
        Optional<Addresses> addresses,
        Optional<Addresses> ipv6) {

    /** {@code range} is the part of the subnet from which tasks get addresses; empty for the whole subnet. */
    public record Addresses(String subnet, String range, String gateway) {
        private Fields fields(String rangeName) {
            return new Fields().text("Subnet", subnet).text(rangeName, range).text("Gateway", gateway);
        }
    }

    /** Renders the network as a top-level object, as {@code network inspect} shows it, but without containers. */
    public Fields alone() {
        return new Fields()
                .put("Name", Value.of(name))
                .put("Id", Value.of(id))
                .put("Created", Value.of(createdAt.toString()))
                .put("Scope", Value.of("swarm"))
                .put("Driver", Value.of(driver))
                .put("EnableIPv4", Value.of(true))
                .put("EnableIPv6", Value.of(ipv6.isPresent()))
                .object(
                        "IPAM",
                        new Fields()
                                .put("Driver", Value.of("default"))
                                .put("Options", Value.nothing())
                                .put("Config", pools("IPRange")))
                .put("Internal", Value.of(internal))
                .put("Attachable", Value.of(attachable))
                .put("Ingress", Value.of(ingress))
                .object("ConfigFrom", new Fields().put("Network", Value.of("")))
                .put("ConfigOnly", Value.of(false))
                .put("Containers", Value.nothing())
                .put("Options", Value.of(options))
                .put("Labels", Value.of(labels));
    }

    /** Renders the network in the format that is embedded in a task. */
    public Fields attached() {
        var pools = new Fields()
                .object("Driver", new Fields().text("Name", "default"))
                .put("Configs", pools("Range"));
        // The cluster allocates the VXLAN ID, so it is not part of the spec.
        var requested = new TreeMap<>(options);
        requested.remove(NetworkDetails.VXLAN_IDS_OPTION);
        return new Fields()
                .text("ID", id)
                .object("Version", new Fields().put("Index", Value.of(1)))
                .text("CreatedAt", createdAt.toString())
                .text("UpdatedAt", createdAt.toString())
                .object(
                        "Spec",
                        new Fields()
                                .text("Name", name)
                                .put("Labels", Value.of(labels))
                                .object("DriverConfiguration", driver(requested))
                                .flag("Internal", internal)
                                .flag("IPv6Enabled", ipv6.isPresent())
                                .flag("Attachable", attachable)
                                .flag("Ingress", ingress)
                                .object("IPAMOptions", pools)
                                .text("Scope", "swarm"))
                .object("DriverState", driver(options))
                .object("IPAMOptions", pools);
    }

    private Fields driver(SortedMap<String, String> driverOptions) {
        return new Fields().text("Name", driver).pairs("Options", driverOptions);
    }

    /** {@code rangeName} is the name of the range field, which differs between the two formats. */
    private Value pools(String rangeName) {
        return new Value.Items(Stream.concat(addresses.stream(), ipv6.stream())
                .map(pool -> (Value) pool.fields(rangeName).value())
                .toList());
    }
}
