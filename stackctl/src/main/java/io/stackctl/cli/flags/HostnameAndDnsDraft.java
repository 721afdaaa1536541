package io.stackctl.cli.flags;

import io.stackctl.spec.ContainerDns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A container's mutable hostname, /etc/hosts entries and DNS settings, which flags edit. */
final class HostnameAndDnsDraft {
    Optional<String> hostname;
    final Optional<String> domain;
    final List<ContainerDns.Host> hosts;
    final List<String> servers;
    final List<String> search;
    final List<String> options;

    HostnameAndDnsDraft(ContainerDns dns) {
        hostname = dns.hostname();
        domain = dns.domain();
        hosts = new ArrayList<>(dns.hosts());
        servers = new ArrayList<>(dns.servers());
        search = new ArrayList<>(dns.search());
        options = new ArrayList<>(dns.options());
    }

    ContainerDns dns() {
        return new ContainerDns(hostname, domain, hosts, servers, search, options);
    }
}
