/** A manager's content-addressed store for the layers and configs of uploaded images. */
@NullMarked
package io.stackctl.node.image;

import org.jspecify.annotations.NullMarked;
