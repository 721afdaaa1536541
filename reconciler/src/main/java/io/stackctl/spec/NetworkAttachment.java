package io.stackctl.spec;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Attaches a service's tasks to a network.
 *
 * @param network the network's name in the cluster, such as {@code demo_default}
 * @param aliases additional DNS names for the service on that network, in compose file order
 * @param address the requested fixed address; usable only with a single replica
 */
public record NetworkAttachment(
        String network, List<String> aliases, SortedMap<String, String> driverOptions, Optional<Ipv4Address> address) {
    public NetworkAttachment {
        aliases = List.copyOf(aliases);
        driverOptions = Immutable.sorted((Map<String, String>) driverOptions);
    }

    /** The lower-case DNS names that a service with the given name has on the network. */
    public SortedSet<String> names(String service) {
        var names = new TreeSet<String>();
        names.add(service.toLowerCase(Locale.ROOT));
        aliases.forEach(alias -> names.add(alias.toLowerCase(Locale.ROOT)));
        return names;
    }
}
