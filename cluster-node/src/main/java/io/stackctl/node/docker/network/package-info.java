/** The Docker Engine's networks, and the host settings that affect them. */
@NullMarked
package io.stackctl.node.docker.network;

import org.jspecify.annotations.NullMarked;
