/** Infrastructure shared by all commands: the context, common options, errors, exit codes, help and the terminal. */
@NullMarked
package io.stackctl.cli.command;

import org.jspecify.annotations.NullMarked;
