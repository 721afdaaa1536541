/** Reads the user's registry credentials. */
@NullMarked
package io.stackctl.cli.registry;

import org.jspecify.annotations.NullMarked;
