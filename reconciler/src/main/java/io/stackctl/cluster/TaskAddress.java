package io.stackctl.cluster;

import io.stackctl.spec.Ipv4Address;

/** A task's address on one network. It is reserved from the tick that allocates it until the task has ended. */
public record TaskAddress(NetworkId network, Ipv4Address address) {}
