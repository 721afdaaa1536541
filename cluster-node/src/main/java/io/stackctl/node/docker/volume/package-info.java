/** The Docker Engine's volumes. */
@NullMarked
package io.stackctl.node.docker.volume;

import org.jspecify.annotations.NullMarked;
