/** The settings of {@code x-standby}, as service labels store them. */
@NullMarked
package io.stackctl.spec.standby;

import org.jspecify.annotations.NullMarked;
