/**
 * Maintains the daemon's own process: its heap, its log file, and the health that it reports to systemd and Prometheus.
 */
@NullMarked
package io.stackctl.node.supervision;

import org.jspecify.annotations.NullMarked;
