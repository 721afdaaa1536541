/** Derives cluster events from transactions. Start at {@link io.stackctl.event.ClusterEvents}. */
@NullMarked
package io.stackctl.event;

import org.jspecify.annotations.NullMarked;
