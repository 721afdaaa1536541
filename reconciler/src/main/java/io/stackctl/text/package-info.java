/** Text forms that several modules share: sizes and image names. */
@NullMarked
package io.stackctl.text;

import org.jspecify.annotations.NullMarked;
