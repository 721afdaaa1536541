/** The properties that a simulated cluster must keep. Each implements {@code Invariant}. */
@NullMarked
package io.stackctl.simulation.invariant;

import org.jspecify.annotations.NullMarked;
