/**
 * The web page of {@code stackctl dashboard}. {@link io.stackctl.cli.commands.dashboard.DashboardServer} serves it on localhost
 * only and queries the cluster over the user's own connection.
 */
@NullMarked
package io.stackctl.cli.commands.dashboard;

import org.jspecify.annotations.NullMarked;
