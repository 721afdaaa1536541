/**
 * The clients of the node's Docker Engine, assembled from the sibling packages. The agent uses
 * {@link io.stackctl.node.docker.engine.DockerRuntime}.
 */
@NullMarked
package io.stackctl.node.docker.engine;

import org.jspecify.annotations.NullMarked;
