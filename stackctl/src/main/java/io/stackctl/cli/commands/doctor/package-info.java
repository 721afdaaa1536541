/**
 * The checks of {@code stackctl doctor}: the host, the daemon's data directory and the cluster. Checks change nothing;
 * each returns findings with a remedy. Entry point: {@link io.stackctl.cli.commands.doctor.Finding}.
 */
@NullMarked
package io.stackctl.cli.commands.doctor;

import org.jspecify.annotations.NullMarked;
