/** The values that describe a cluster to the CLI, without any gRPC or protobuf type. */
@NullMarked
package io.stackctl.cli.client.state;

import org.jspecify.annotations.NullMarked;
