/** Creates the AOT cache of a portable CLI on the machine that runs it, without a daemon or a cluster. */
@NullMarked
package io.stackctl.cli.client.training;

import org.jspecify.annotations.NullMarked;
