/**
 * The swarm endpoints of the Docker Engine API. Each class handles one kind of object, and {@code SwarmEndpoints} lists
 * them all. Messages and status codes match Docker's, because scripts depend on them.
 */
@NullMarked
package io.stackctl.node.engineapi.swarm;

import org.jspecify.annotations.NullMarked;
