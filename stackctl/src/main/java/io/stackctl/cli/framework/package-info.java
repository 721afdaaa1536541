/** Infrastructure shared by all commands: the context, common options, errors, exit codes, help and the terminal. */
@NullMarked
package io.stackctl.cli.framework;

import org.jspecify.annotations.NullMarked;
