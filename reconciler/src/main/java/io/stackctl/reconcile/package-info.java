/**
 * The reconciler. {@link io.stackctl.reconcile.Reconciler#tick} takes a state and the leader's observations, and
 * returns the changes that move the cluster toward its desired state. It uses no threads, clock, hidden state or I/O.
 */
@NullMarked
package io.stackctl.reconcile;

import org.jspecify.annotations.NullMarked;
