/** The Docker Engine's volumes. */
@NullMarked
package io.stackctl.node.volume.engine;

import org.jspecify.annotations.NullMarked;
