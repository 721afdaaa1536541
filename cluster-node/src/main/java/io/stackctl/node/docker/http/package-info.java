/** HTTP requests and streams to the Docker Engine. */
@NullMarked
package io.stackctl.node.docker.http;

import org.jspecify.annotations.NullMarked;
