/**
 * Finds the problems that need an operator's attention, and decides which notifications a webhook gets.
 */
@NullMarked
package io.stackctl.problem;

import org.jspecify.annotations.NullMarked;
