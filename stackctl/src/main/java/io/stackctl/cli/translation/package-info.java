/** Rewrites a command line of Docker Compose that the CLI has refused, for the usage error. */
@NullMarked
package io.stackctl.cli.translation;

import org.jspecify.annotations.NullMarked;
