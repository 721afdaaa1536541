/**
 * The node's side of the cluster: applies the desired node state and reports task status to the managers. {@link
 * io.stackctl.node.agent.Agent} is the entry point; {@link io.stackctl.node.agent.Worker} runs each task in a {@link
 * io.stackctl.node.agent.task.TaskRunner}. This package uses the network only through its session, and the engine only
 * through {@link io.stackctl.node.docker.ContainerRuntime}.
 */
@NullMarked
package io.stackctl.node.agent;

import org.jspecify.annotations.NullMarked;
