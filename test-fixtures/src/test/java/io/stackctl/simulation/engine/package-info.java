/** The simulated cluster: its leader, agents, clock and faults. Start reading at {@code World}. */
@NullMarked
package io.stackctl.simulation.engine;

import org.jspecify.annotations.NullMarked;
