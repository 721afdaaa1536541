/** Builds the images of a project with the user's Docker CLI, and makes them available to the nodes. */
@NullMarked
package io.stackctl.cli.build;

import org.jspecify.annotations.NullMarked;
