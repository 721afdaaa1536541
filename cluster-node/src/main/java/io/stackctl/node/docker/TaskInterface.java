package io.stackctl.node.docker;

import io.stackctl.spec.Ipv4Address;

/** A task container's interface on a network. {@code task} is the task ID. */
public record TaskInterface(String task, Ipv4Address address, String mac) {}
