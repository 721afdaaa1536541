/**
 * Progress output of a deploy or removal, and the decision that the wait is over. {@link
 * io.stackctl.cli.progress.StackView} and {@link io.stackctl.report.Verdict} are pure functions of the statuses
 * that a manager sends; printers render them.
 */
@NullMarked
package io.stackctl.cli.progress;

import org.jspecify.annotations.NullMarked;
