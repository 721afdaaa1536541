/**
 * A seeded simulation of nodes, agents, faults and time around the real reconciler, with invariants that are checked
 * after every step. Start reading at {@code scenario.Scenario}.
 */
@NullMarked
package io.stackctl.simulation;

import org.jspecify.annotations.NullMarked;
