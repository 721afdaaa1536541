/** Connections to a daemon over its Unix socket, SSH or TCP with mutual TLS. */
@NullMarked
package io.stackctl.cli.client.connection;

import org.jspecify.annotations.NullMarked;
