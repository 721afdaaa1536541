/** Commands for secrets and configs. */
@NullMarked
package io.stackctl.cli.commands.content;

import org.jspecify.annotations.NullMarked;
