/**
 * The cluster state: one immutable {@link io.stackctl.cluster.ClusterState} that changes only by applying transactions.
 */
@NullMarked
package io.stackctl.cluster;

import org.jspecify.annotations.NullMarked;
