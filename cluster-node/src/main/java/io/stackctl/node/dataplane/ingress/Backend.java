package io.stackctl.node.dataplane.ingress;

import java.net.InetSocketAddress;

/**
 * One task that serves a published port.
 *
 * @param id the task's ID, which identifies the backend across all published ports and across updates
 * @param address the task's address on one of this node's networks, and its container port
 */
public record Backend(String id, InetSocketAddress address) {}
