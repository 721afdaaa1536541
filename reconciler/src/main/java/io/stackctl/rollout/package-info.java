/** The decisions about slots that the planner, the updater and the CLI share. The module does not export this package. */
@NullMarked
package io.stackctl.rollout;

import org.jspecify.annotations.NullMarked;
