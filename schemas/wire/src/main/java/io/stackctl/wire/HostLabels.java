package io.stackctl.wire;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The node labels that tell clients how to reach a node's host. */
public final class HostLabels {
    /** The login with which the node was set up. It may be an alias that only one person has. */
    public static final String SSH = "stackctl.ssh";

    /** The node's hostname or IP address for clients. */
    public static final String ADDRESS = "stackctl.public-address";

    private HostLabels() {}

    /** The labels that another host inherits. With the old address, clients of a drill would fail over to production. */
    public static SortedMap<String, String> forOtherHost(Map<String, String> labels) {
        var inherited = new TreeMap<>(labels);
        inherited.remove(SSH);
        inherited.remove(ADDRESS);
        return inherited;
    }
}
