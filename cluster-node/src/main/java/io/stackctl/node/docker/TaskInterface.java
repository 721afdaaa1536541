package io.stackctl.node.docker;

import io.stackctl.spec.Ipv4Address;

/** The place of a task's container on a network. {@code task}: its id. */
public record TaskInterface(String task, Ipv4Address address, String mac) {}
