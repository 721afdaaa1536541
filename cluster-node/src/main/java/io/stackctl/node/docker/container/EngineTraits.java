package io.stackctl.node.docker.container;

import io.stackctl.node.docker.ApiVersion;

/**
 * The engine properties that affect how a request is built.
 *
 * @param api the negotiated API version
 * @param selinux whether SELinux denies containers access to files that lack the container's SELinux label
 */
public record EngineTraits(ApiVersion api, boolean selinux) {}
