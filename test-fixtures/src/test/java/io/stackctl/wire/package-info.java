/** Property tests of the codecs with random records. */
@NullMarked
package io.stackctl.wire;

import org.jspecify.annotations.NullMarked;
