/**
 * The reconciler. {@link io.stackctl.reconcile.Reconciler#tick} takes a state and the leader's observations, and
 * returns the changes that move the cluster toward its desired state. It uses no threads, clock, hidden state or I/O.
 * {@code Allocator} assigns addresses, {@code StartOrder} applies {@code depends_on}, {@code ProjectRollout} rolls out
 * projects, and {@code NamespaceJoins} handles shared namespaces.
 */
@NullMarked
package io.stackctl.reconcile;

import org.jspecify.annotations.NullMarked;
