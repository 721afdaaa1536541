/** The random operators: their scripts, the code that runs them, and the models that predict their results. */
@NullMarked
package io.stackctl.simulation.operator;

import org.jspecify.annotations.NullMarked;
