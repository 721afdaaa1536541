/** The CPU and memory usage of tasks, for {@code stackctl top}. */
@NullMarked
package io.stackctl.cli.usage;

import org.jspecify.annotations.NullMarked;
