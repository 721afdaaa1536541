/** The delay between retries, for the CLI and the daemon. */
@NullMarked
package io.stackctl.wire.retry;

import org.jspecify.annotations.NullMarked;
