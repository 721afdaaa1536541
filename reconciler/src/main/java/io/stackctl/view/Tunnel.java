package io.stackctl.view;

import io.stackctl.cluster.Vxlan;

/**
 * The tunnel that connects one network's bridges across nodes.
 *
 * @param port the UDP port on which every node receives overlay network traffic
 */
public record Tunnel(Vxlan vxlan, int port) {}
