/** Text forms that several modules share: sizes, image names, digests and values that look like secrets. */
@NullMarked
package io.stackctl.text;

import org.jspecify.annotations.NullMarked;
