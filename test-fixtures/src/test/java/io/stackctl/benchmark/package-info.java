/** The benchmarks of {@code docs/benchmarks/run}. They measure real daemons and engines, with the fixtures of the end-to-end tests. */
@NullMarked
package io.stackctl.benchmark;

import org.jspecify.annotations.NullMarked;
