/** Accepts uploaded images, replicates them between managers, and serves them to nodes. */
@NullMarked
package io.stackctl.node.control.image;

import org.jspecify.annotations.NullMarked;
