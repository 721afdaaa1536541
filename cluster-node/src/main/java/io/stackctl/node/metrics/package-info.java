/**
 * Prometheus metrics and health endpoints, served by {@link io.stackctl.node.metrics.MetricsServer}. Values are read
 * from the cluster state and the daemon's counters at scrape time.
 */
@NullMarked
package io.stackctl.node.metrics;

import org.jspecify.annotations.NullMarked;
