/**
 * TLS code shared by the CLI and the daemon: certificates and keys in PEM format, and certificate path validation
 * against given roots.
 */
@NullMarked
package io.stackctl.wire.tls;

import org.jspecify.annotations.NullMarked;
