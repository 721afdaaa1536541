/**
 * Plans deploys and removals as plain values. {@code diff} and {@code deploy} use the same code and get the same plan.
 * Start at {@link io.stackctl.plan.StackPlanner}. See {@code SkippedServices} for partial deploys,
 * {@code RollbackPlanner} for rollbacks and aborts, and {@code AnonymousVolumePlanner} for anonymous volumes.
 */
@NullMarked
package io.stackctl.plan;

import org.jspecify.annotations.NullMarked;
