/** Copies files into and out of containers. */
@NullMarked
package io.stackctl.cli.commands.files;

import org.jspecify.annotations.NullMarked;
