/** Finds the problems that need a person, and decides which notifications a webhook gets. Not exported. */
@NullMarked
package io.stackctl.problem;

import org.jspecify.annotations.NullMarked;
