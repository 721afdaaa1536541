/** The results and limits of connectivity probes, which agents, managers and the data plane share. */
@NullMarked
package io.stackctl.node.probe;

import org.jspecify.annotations.NullMarked;
