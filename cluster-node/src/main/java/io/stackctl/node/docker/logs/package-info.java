/** Reads container logs from the Docker Engine. */
@NullMarked
package io.stackctl.node.docker.logs;

import org.jspecify.annotations.NullMarked;
