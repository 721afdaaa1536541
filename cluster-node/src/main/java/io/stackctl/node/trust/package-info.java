/**
 * Mutual TLS between the nodes of a cluster: the certificate authority ({@link io.stackctl.node.trust.Authority}), join
 * tokens, a node's credentials ({@link io.stackctl.node.trust.NodeCredentials}), and authorization on the node's single
 * port ({@link io.stackctl.node.trust.NodePort}). Depends on the cluster state, but not on the control loop.
 */
@NullMarked
package io.stackctl.node.trust;

import org.jspecify.annotations.NullMarked;
