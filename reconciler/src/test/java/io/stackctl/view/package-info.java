/** Tests of the desired node state derived from small cluster states. */
@NullMarked
package io.stackctl.view;

import org.jspecify.annotations.NullMarked;
