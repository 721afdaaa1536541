/**
 * What the daemon needs from the node's Docker Engine: {@link io.stackctl.node.docker.ContainerRuntime} and the values
 * that it exchanges. The subpackages implement it. They know tasks and specs, but not managers or sessions.
 */
@NullMarked
package io.stackctl.node.docker;

import org.jspecify.annotations.NullMarked;
