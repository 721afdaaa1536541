/** Child processes of the daemon and the CLI. */
@NullMarked
package io.stackctl.wire.process;

import org.jspecify.annotations.NullMarked;
