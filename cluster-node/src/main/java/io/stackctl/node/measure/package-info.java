/** Instruments that parts of the daemon use to measure their own work. */
@NullMarked
package io.stackctl.node.measure;

import org.jspecify.annotations.NullMarked;
