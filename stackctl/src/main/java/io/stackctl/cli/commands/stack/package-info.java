/** Stack commands: deploy, diff, rm, rollback, history, and the list commands. */
@NullMarked
package io.stackctl.cli.commands.stack;

import org.jspecify.annotations.NullMarked;
