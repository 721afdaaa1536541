/** Reads, archives, stages and verifies the data of this node's volumes. */
@NullMarked
package io.stackctl.node.volume.files;

import org.jspecify.annotations.NullMarked;
