/** HTTPS requests to services outside the cluster, with the proxy and the CA certificates of the host. */
@NullMarked
package io.stackctl.wire.web;

import org.jspecify.annotations.NullMarked;
