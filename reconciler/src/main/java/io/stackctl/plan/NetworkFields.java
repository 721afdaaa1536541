package io.stackctl.plan;

import io.stackctl.spec.Ipv6Subnet;
import io.stackctl.spec.NetworkSpec;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the fields of a network for diffs. Only its labels can change without recreating it. */
final class NetworkFields {
    private NetworkFields() {}

    static Fields of(NetworkSpec spec) {
        return new Fields()
                .addReplacingTasks("driver", spec.driver())
                .addReplacingTasks("driver_opts", spec.driverOptions())
                .addReplacingTasks("internal", spec.internal())
                .addReplacingTasks("attachable", spec.attachable())
                .addInPlace("labels", spec.labels())
                .addReplacingTasks("enable_ipv6", spec.ipv6().isPresent())
                .addReplacingTasks(
                        "ipam",
                        Stream.concat(
                                        spec.pools().stream().map(NetworkFields::pool),
                                        spec
                                                .ipv6()
                                                .flatMap(NetworkSpec.Ipv6Pool::subnet)
                                                .map(Ipv6Subnet::toString)
                                                .stream())
                                .collect(Collectors.joining(", ")));
    }

    private static String pool(NetworkSpec.Pool pool) {
        return pool.subnet()
                + pool.range().map(range -> " range " + range).orElse("")
                + pool.gateway().map(gateway -> " gateway " + gateway).orElse("");
    }
}
