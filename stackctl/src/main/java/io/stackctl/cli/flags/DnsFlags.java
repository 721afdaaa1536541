package io.stackctl.cli.flags;

import io.stackctl.spec.ContainerDns;
import java.util.List;
import java.util.function.Function;

/** The flags for DNS settings and /etc/hosts entries. */
final class DnsFlags {
    private DnsFlags() {}

    static List<ListSetting> listSettings() {
        return List.of(
                new ListSetting(
                        "dns",
                        "ADDRESS",
                        "custom DNS servers",
                        (draft, value) -> {
                            if (!ContainerDns.isServer(value)) {
                                throw new FlagException("expected an IP address");
                            }
                            if (!draft.container.hostnameAndDns.servers.contains(value)) {
                                draft.container.hostnameAndDns.servers.add(value);
                            }
                        },
                        "ADDRESS",
                        (draft, value) -> draft.container.hostnameAndDns.servers.remove(value)),
                stringList("dns-option", "OPTION", "DNS options", draft -> draft.container.hostnameAndDns.options),
                stringList(
                        "dns-search",
                        "DOMAIN",
                        "custom DNS search domains",
                        draft -> draft.container.hostnameAndDns.search),
                new ListSetting(
                        "host",
                        "NAME:ADDRESS",
                        "custom host-to-IP mappings",
                        (draft, value) -> {
                            var host = host(value);
                            if (!draft.container.hostnameAndDns.hosts.contains(host)) {
                                draft.container.hostnameAndDns.hosts.add(host);
                            }
                        },
                        "NAME[:ADDRESS]",
                        (draft, value) -> draft.container.hostnameAndDns.hosts.removeIf(host ->
                                host.name().equals(value) || (host.name() + ":" + host.address()).equals(value))));
    }

    private static ListSetting stringList(
            String name, String label, String noun, Function<ServiceDraft, List<String>> list) {
        return new ListSetting(
                name,
                label,
                noun,
                (draft, value) -> {
                    if (!list.apply(draft).contains(value)) {
                        list.apply(draft).add(value);
                    }
                },
                label,
                (draft, value) -> list.apply(draft).remove(value));
    }

    private static ContainerDns.Host host(String text) throws FlagException {
        int separator = text.indexOf('=') > 0 ? text.indexOf('=') : text.indexOf(':');
        if (separator < 1 || separator == text.length() - 1) {
            throw new FlagException("bad format for add-host: expected name:address");
        }
        return new ContainerDns.Host(text.substring(0, separator), text.substring(separator + 1));
    }
}
