/** Retry delays and resendable messages, for the CLI and the daemon. */
@NullMarked
package io.stackctl.wire.retry;

import org.jspecify.annotations.NullMarked;
