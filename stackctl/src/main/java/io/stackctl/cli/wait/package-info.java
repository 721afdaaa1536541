/** Waits until the cluster has converged on a requested change, and reports what is still outstanding. */
@NullMarked
package io.stackctl.cli.wait;

import org.jspecify.annotations.NullMarked;
