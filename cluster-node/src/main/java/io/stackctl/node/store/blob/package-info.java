/** A content-addressed store for the layers and configs of uploaded images and project files. */
@NullMarked
package io.stackctl.node.store.blob;

import org.jspecify.annotations.NullMarked;
