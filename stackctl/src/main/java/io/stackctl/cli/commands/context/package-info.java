/** Commands for contexts: named cluster connections and their client certificates. */
@NullMarked
package io.stackctl.cli.commands.context;

import org.jspecify.annotations.NullMarked;
