/** The tests that run on the simulator, seeded or written by hand, and the clusters that they start from. */
@NullMarked
package io.stackctl.simulation.scenario;

import org.jspecify.annotations.NullMarked;
