/** Containers in the Docker Engine's JSON: the request that creates one, and the state that the engine reports. */
@NullMarked
package io.stackctl.node.docker.container;

import org.jspecify.annotations.NullMarked;
