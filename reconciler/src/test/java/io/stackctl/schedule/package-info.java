/** Scheduler tests: cases from Docker's scheduler tests, and cases where stackctl improves on it. */
@NullMarked
package io.stackctl.schedule;

import org.jspecify.annotations.NullMarked;
