/** Commands for contexts: named cluster connections and their client certificates. */
@NullMarked
package io.stackctl.cli.context;

import org.jspecify.annotations.NullMarked;
