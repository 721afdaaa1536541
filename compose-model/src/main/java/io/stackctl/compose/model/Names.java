package io.stackctl.compose.model;

import java.util.List;
import java.util.Optional;

/**
 * A container's host name and DNS settings.
 *
 * @param extraHosts entries of the form {@code name:address}
 */
public record Names(
        Optional<String> hostname,
        Optional<String> domain,
        List<Located<String>> extraHosts,
        List<Located<String>> dns,
        List<String> dnsSearch,
        List<String> dnsOptions) {
    public Names {
        extraHosts = List.copyOf(extraHosts);
        dns = List.copyOf(dns);
        dnsSearch = List.copyOf(dnsSearch);
        dnsOptions = List.copyOf(dnsOptions);
    }
}
