/**
 * The HTTP server of the API socket. It handles some requests itself and proxies the rest to the engine unchanged.
 * Start at {@code ApiServer}.
 */
@NullMarked
package io.stackctl.node.engineapi.http;

import org.jspecify.annotations.NullMarked;
