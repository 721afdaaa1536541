/** Finds out what a plan will do by running the reconciler on a copy of the state. */
@NullMarked
package io.stackctl.rehearsal;

import org.jspecify.annotations.NullMarked;
