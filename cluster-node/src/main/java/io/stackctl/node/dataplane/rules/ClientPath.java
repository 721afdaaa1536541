package io.stackctl.node.dataplane.rules;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How external clients are routed to the tasks behind published ports. */
public enum ClientPath {
    /** In the kernel. Tasks see the client's address, and the host's rules for incoming packets are bypassed. */
    NFTABLES,
    /** Through the {@link InputGate} or the daemon's proxy. The host's rules decide which clients can connect. */
    PROXY;

    public static Optional<ClientPath> parse(String text) {
        return Stream.of(values()).filter(path -> path.text().equals(text)).findFirst();
    }

    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
