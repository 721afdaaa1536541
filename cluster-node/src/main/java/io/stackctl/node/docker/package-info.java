/**
 * The agent's client for the node's Docker Engine. {@link io.stackctl.node.docker.ContainerRuntime} is the interface
 * and {@link io.stackctl.node.docker.DockerRuntime} the implementation. This package knows tasks and specs, but not
 * managers or sessions.
 */
@NullMarked
package io.stackctl.node.docker;

import org.jspecify.annotations.NullMarked;
