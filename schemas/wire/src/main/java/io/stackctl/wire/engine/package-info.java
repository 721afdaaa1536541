/** Converts Docker Engine API service and network objects to the cluster's specs. Start at {@code SpecReader}. */
@NullMarked
package io.stackctl.wire.engine;

import org.jspecify.annotations.NullMarked;
