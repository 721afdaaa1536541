/** A manager's content-addressed store for the layers and configs of uploaded images. */
@NullMarked
package io.stackctl.node.image.store;

import org.jspecify.annotations.NullMarked;
