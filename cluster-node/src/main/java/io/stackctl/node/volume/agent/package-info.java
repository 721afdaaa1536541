/** Serves the managers' requests to read, write and delete this node's volumes. */
@NullMarked
package io.stackctl.node.volume.agent;

import org.jspecify.annotations.NullMarked;
