/**
 * Installs and upgrades nodes over the system's ssh. {@code NodeSetup} and {@code ClusterUpgrade} are the entry points.
 * Everything that runs on a host is in the resource {@code host.sh}. Tokens and keys travel only in calls to daemons.
 */
@NullMarked
package io.stackctl.cli.provision;

import org.jspecify.annotations.NullMarked;
