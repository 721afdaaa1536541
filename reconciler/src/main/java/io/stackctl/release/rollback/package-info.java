/** What a rollback undoes, judged from a stack's history. */
@NullMarked
package io.stackctl.release.rollback;

import org.jspecify.annotations.NullMarked;
