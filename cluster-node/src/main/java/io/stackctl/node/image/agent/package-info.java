/** Loads stored images into the node's engine, and removes them when no revision needs them. */
@NullMarked
package io.stackctl.node.image.agent;

import org.jspecify.annotations.NullMarked;
