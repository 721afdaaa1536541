/**
 * Benchmarks, which the scripts in {@code docs/benchmarks} run. A {@code *Benchmark} measures pure functions with JMH; the
 * others measure real daemons and engines, with the fixtures of the end-to-end tests.
 */
@NullMarked
package io.stackctl.benchmark;

import org.jspecify.annotations.NullMarked;
