/** What a standby requires of service specs. It is separate from its parent package, on which the specs depend. */
@NullMarked
package io.stackctl.spec.standby;

import org.jspecify.annotations.NullMarked;
