/**
 * Reads and deletes entries in the kernel's connection tracking table. Entry point: {@link
 * io.stackctl.node.conntrack.ConnectionTable}.
 */
@NullMarked
package io.stackctl.node.conntrack;

import org.jspecify.annotations.NullMarked;
