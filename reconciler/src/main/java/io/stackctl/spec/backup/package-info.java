/** The backup policies that service labels declare. */
@NullMarked
package io.stackctl.spec.backup;

import org.jspecify.annotations.NullMarked;
