/** The decisions about slots that the planner, the updater and the CLI share. */
@NullMarked
package io.stackctl.rollout;

import org.jspecify.annotations.NullMarked;
