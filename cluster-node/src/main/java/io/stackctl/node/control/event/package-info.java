/** Keeps the last hour of cluster events and streams them to clients. */
@NullMarked
package io.stackctl.node.control.event;

import org.jspecify.annotations.NullMarked;
