/** Code that all gRPC calls share: retries, failover to another manager, and the translation of errors. */
@NullMarked
package io.stackctl.cli.client.call;

import org.jspecify.annotations.NullMarked;
