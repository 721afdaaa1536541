package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A top-level network. {@code name} is its exact name in the cluster. */
public record Network(
        String key,
        Span span,
        boolean external,
        Optional<Located<String>> name,
        Optional<String> driver,
        SortedMap<String, String> driverOptions,
        boolean internal,
        boolean attachable,
        SortedMap<String, String> labels,
        List<Pool> pools,
        Optional<String> ipamDriver,
        boolean ipv6) {

    public Network {
        pools = List.copyOf(pools);
    }

    /** An address pool of the network. */
    public record Pool(Located<String> subnet, Optional<Located<String>> gateway, Optional<Located<String>> range) {
        public boolean isIpv6() {
            return subnet.value().contains(":");
        }
    }
}
