/** Decides how a release went, and reports its cause, what serves, and the next step. Clients only print the report. */
@NullMarked
package io.stackctl.report;

import org.jspecify.annotations.NullMarked;
