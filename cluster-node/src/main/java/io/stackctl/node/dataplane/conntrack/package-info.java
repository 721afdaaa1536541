/**
 * Reads and deletes entries in the kernel's connection tracking table. Entry point: {@link
 * io.stackctl.node.dataplane.conntrack.ConnectionTable}.
 */
@NullMarked
package io.stackctl.node.dataplane.conntrack;

import org.jspecify.annotations.NullMarked;
