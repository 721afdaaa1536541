/** Copies files into and out of containers. */
@NullMarked
package io.stackctl.cli.files;

import org.jspecify.annotations.NullMarked;
