package io.stackctl.cli.flags;

import io.stackctl.spec.Naming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A container's mutable hostname, /etc/hosts entries and DNS settings, which flags edit. */
final class HostnameAndDnsDraft {
    Optional<String> hostname;
    final Optional<String> domain;
    final List<Naming.Host> hosts;
    final List<String> servers;
    final List<String> search;
    final List<String> options;

    HostnameAndDnsDraft(Naming naming) {
        hostname = naming.hostname();
        domain = naming.domain();
        hosts = new ArrayList<>(naming.hosts());
        servers = new ArrayList<>(naming.servers());
        search = new ArrayList<>(naming.search());
        options = new ArrayList<>(naming.options());
    }

    Naming naming() {
        return new Naming(hostname, domain, hosts, servers, search, options);
    }
}
