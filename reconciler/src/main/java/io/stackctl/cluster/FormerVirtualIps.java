package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import java.util.Map;
import java.util.SortedMap;

/**
 * The virtual IPs that a deleted service had. They are kept for as long as a revision of its stack has the service, and are
 * allocated last, so that a rollback can give them to the service that it creates in its place.
 *
 * @param byNetwork by network name, because the rollback may create the network again too
 */
public record FormerVirtualIps(ServiceId service, SortedMap<String, Ipv4Address> byNetwork) {
    public FormerVirtualIps {
        byNetwork = Immutable.sorted((Map<String, Ipv4Address>) byNetwork);
    }
}
