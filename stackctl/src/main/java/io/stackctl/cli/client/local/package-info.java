/**
 * A minimal gRPC client for the local daemon. Loading gRPC's Netty transport takes longer than a typical call, so this
 * package implements just enough of gRPC and HTTP/2 for calls with a single request message.
 */
@NullMarked
package io.stackctl.cli.client.local;

import org.jspecify.annotations.NullMarked;
