/** Relates published ports to the container ports behind them, across the versions of a service. */
@NullMarked
package io.stackctl.port;

import org.jspecify.annotations.NullMarked;
