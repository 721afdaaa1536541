/** Commands for the cluster itself: init, join, leave, autolock, certificates, backup and recovery. */
@NullMarked
package io.stackctl.cli.commands.swarm;

import org.jspecify.annotations.NullMarked;
