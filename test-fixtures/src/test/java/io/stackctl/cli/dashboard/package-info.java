/** Tests of the dashboard against a real manager. */
@NullMarked
package io.stackctl.cli.dashboard;

import org.jspecify.annotations.NullMarked;
