/** Accepts uploaded images, replicates them between managers, and serves them to nodes. */
@NullMarked
package io.stackctl.node.image.manager;

import org.jspecify.annotations.NullMarked;
