/** Container settings that are described once, for every module that handles them. */
@NullMarked
package io.stackctl.option;

import org.jspecify.annotations.NullMarked;
