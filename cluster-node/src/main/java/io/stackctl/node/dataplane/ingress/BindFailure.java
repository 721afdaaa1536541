package io.stackctl.node.dataplane.ingress;

/**
 * A published port that this node could not bind.
 *
 * @param port the port
 * @param service the service that publishes it
 * @param reason a user-facing line, such as {@code port 8000/tcp is in use (0.0.0.0) by nginx (pid 812)}
 */
public record BindFailure(PublishedPort port, String service, String reason) {}
