package io.stackctl.node.rules;

import io.stackctl.node.tunnel.ConnectionMark;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What only the machine's operator can mend in its firewall.
 *
 * @param dropping chains of others that may drop what is for the resolver or the tunnel, one line for the user each
 * @param closeWait after which the kernel forgets a connection that one side has closed; empty where our own rules say when
 * @param connectionsRefused why the kernel does not let the daemon at the connections that it remembers
 */
public record FirewallFaults(List<String> dropping, Optional<Duration> closeWait, Optional<String> connectionsRefused) {
    public static final FirewallFaults NONE = new FirewallFaults(List.of(), Optional.empty(), Optional.empty());

    /** What lets everything of ours pass such a chain. */
    public static final String ACCEPT_RULE = "ct mark and %s == %s accept"
            .formatted(ConnectionMark.text(ConnectionMark.MASK), ConnectionMark.text(ConnectionMark.OURS));

    public FirewallFaults {
        dropping = List.copyOf(dropping);
    }
}
