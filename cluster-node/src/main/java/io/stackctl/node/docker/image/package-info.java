/** Image names, pulls and registry lookups. */
@NullMarked
package io.stackctl.node.docker.image;

import org.jspecify.annotations.NullMarked;
