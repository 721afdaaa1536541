/**
 * What the kernel remembers of connections (its connection tracking), and how it is made to forget some of them:
 * {@link io.stackctl.node.conntrack.ConnectionTable}.
 */
@NullMarked
package io.stackctl.node.conntrack;

import org.jspecify.annotations.NullMarked;
