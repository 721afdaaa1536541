package io.stackctl.node.docker;

import io.stackctl.cluster.AttachedContainer;

/**
 * A standalone container that is attached to a cluster network.
 *
 * @param mac the MAC address that the engine assigned, which may be arbitrary
 */
public record StandaloneAttachment(AttachedContainer container, String mac) {}
