/** Describes the archives in which a project's bind-mounted files are stored as configs. */
@NullMarked
package io.stackctl.spec.archive;

import org.jspecify.annotations.NullMarked;
