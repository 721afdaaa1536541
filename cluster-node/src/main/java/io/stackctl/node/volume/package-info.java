/** Reads, writes and measures the data of this node's volumes. */
@NullMarked
package io.stackctl.node.volume;

import org.jspecify.annotations.NullMarked;
