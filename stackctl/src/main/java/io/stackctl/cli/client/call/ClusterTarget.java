package io.stackctl.cli.client.call;

import io.stackctl.cli.client.connection.HostAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Where a command connects.
 *
 * @param hosts the addresses that the user specified, all of one scheme
 * @param managersFile the context's {@link ManagerAddressCache}; empty without a context
 * @param notices receives a line when another manager is used
 */
public record ClusterTarget(
        List<HostAddress> hosts,
        Optional<Path> managersFile,
        Failover failover,
        Map<String, String> environment,
        Consumer<String> notices) {
    /** When another manager may stand in for the first host. */
    public enum Failover {
        /** Unless the host is a manager with a quorum. */
        IF_NOT_READY,
        /** Only if its daemon does not respond, because the command reports that daemon's own state. */
        IF_UNREACHABLE,
        /** Never, because the command changes that host. */
        NEVER
    }

    public static ClusterTarget of(HostAddress host) {
        return new ClusterTarget(
                List.of(host),
                host instanceof HostAddress.Tcp tcp ? tcp.managersFile() : Optional.empty(),
                Failover.IF_NOT_READY,
                System.getenv(),
                _ -> {});
    }

    public HostAddress host() {
        return hosts.getFirst();
    }
}
