/**
 * Installs and upgrades nodes over the system's ssh. {@code NodeSetup} and {@code ClusterUpgrade} are the entry points.
 * Everything that runs on a host is in the resource {@code host.sh}. Join tokens and keys are sent only in API calls to
 * daemons, never to that script.
 */
@NullMarked
package io.stackctl.cli.provision;

import org.jspecify.annotations.NullMarked;
