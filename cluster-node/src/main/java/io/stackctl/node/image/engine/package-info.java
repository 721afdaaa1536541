/** Image names, pulls and registry lookups. */
@NullMarked
package io.stackctl.node.image.engine;

import org.jspecify.annotations.NullMarked;
