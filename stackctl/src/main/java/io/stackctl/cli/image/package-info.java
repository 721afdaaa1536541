/** The {@code image} commands, and the upload of images from the local Docker Engine. */
@NullMarked
package io.stackctl.cli.image;

import org.jspecify.annotations.NullMarked;
