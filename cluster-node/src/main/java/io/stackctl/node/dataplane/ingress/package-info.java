/**
 * A node's published ports: a TCP and UDP proxy from a host port to the tasks that serve it. Entry point: {@link
 * io.stackctl.node.dataplane.ingress.IngressProxy}.
 */
@NullMarked
package io.stackctl.node.dataplane.ingress;

import org.jspecify.annotations.NullMarked;
