/**
 * The client for a manager's API, which converts its messages to records. The entry point is {@link
 * io.stackctl.cli.client.ClusterClient}; gRPC and protobuf are not visible outside this package.
 */
@NullMarked
package io.stackctl.cli.client;

import org.jspecify.annotations.NullMarked;
