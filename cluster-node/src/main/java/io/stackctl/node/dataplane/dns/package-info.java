/**
 * A node's DNS server. It resolves names on a container's own networks and forwards other queries to the host's
 * resolvers. Entry point: {@link io.stackctl.node.dataplane.dns.DnsServer}.
 */
@NullMarked
package io.stackctl.node.dataplane.dns;

import org.jspecify.annotations.NullMarked;
