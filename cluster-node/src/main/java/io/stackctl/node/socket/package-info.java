/** The daemon's local Unix socket. */
@NullMarked
package io.stackctl.node.socket;

import org.jspecify.annotations.NullMarked;
