/** The values that describe a cluster to the CLI. */
@NullMarked
package io.stackctl.cli.client.state;

import org.jspecify.annotations.NullMarked;
