/**
 * Output for CI pipelines beyond exit codes: {@link io.stackctl.cli.ci.WorkflowCommands} for GitHub Actions, and {@link
 * io.stackctl.cli.ci.JUnitReport}. This package does not depend on commands or clusters.
 */
@NullMarked
package io.stackctl.cli.ci;

import org.jspecify.annotations.NullMarked;
