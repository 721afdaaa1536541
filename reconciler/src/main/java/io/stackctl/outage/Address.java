package io.stackctl.outage;

import io.stackctl.spec.PortSpec;
import java.util.Optional;

/** A published port, or a name on a network, at which clients reach a service. */
sealed interface Address {
    String text();

    /** The port has a published number. */
    record Port(PortSpec port) implements Address {
        @Override
        public String text() {
            return port.hostAddress()
                            .map(host -> host.contains(":") ? "[" + host + "]:" : host + ":")
                            .orElse("")
                    + port.published().orElseThrow() + "/" + port.protocol().text();
        }
    }

    record Name(String network, String text) implements Address {}

    static Optional<String> networkOf(Address address) {
        return address instanceof Name name ? Optional.of(name.network()) : Optional.empty();
    }
}
