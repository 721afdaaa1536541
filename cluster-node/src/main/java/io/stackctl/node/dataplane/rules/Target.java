package io.stackctl.node.dataplane.rules;

import io.stackctl.spec.Ipv4Address;

/** The destination to which the table routes a connection to a published port. */
public record Target(Ipv4Address address, int port) {
    @Override
    public String toString() {
        return address + " . " + port;
    }
}
