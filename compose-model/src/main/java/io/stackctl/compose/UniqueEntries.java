package io.stackctl.compose;

import io.stackctl.spec.AddressText;
import io.stackctl.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Removes the list entries of a service that Compose treats as duplicates. The last one wins. */
final class UniqueEntries {
    private static final Map<String, Function<ValueReader, Object>> IDENTITY_FUNCTIONS = Map.of(
            "volumes", mount -> PathNames.clean(mount.text("target").orElse("")),
            "secrets", use -> PathNames.resolve("/run/secrets", target(use)),
            "configs", use -> PathNames.resolve("/", target(use)),
            "ports", UniqueEntries::port);

    private static final List<String> STRING_LIST_KEYS = List.of(
            "cap_add",
            "cap_drop",
            "depends_on",
            "dns",
            "dns_opt",
            "dns_search",
            "group_add",
            "links",
            "security_opt",
            "tmpfs");

    private UniqueEntries() {}

    static Yaml.Mapping apply(Yaml.Mapping service) {
        Yaml.Mapping result = service;
        for (String key : service.entries().keySet()) {
            Function<ValueReader, Object> identity = IDENTITY_FUNCTIONS.get(key);
            if (identity != null) {
                result = unique(result, key, item -> identity.apply(ValueReader.of((Yaml.Mapping) item)));
            } else if (key.equals("devices")) {
                result = unique(result, key, UniqueEntries::device);
            } else if (key.equals("extra_hosts")) {
                result = unique(result, key, UniqueEntries::host);
            } else if (STRING_LIST_KEYS.contains(key)) {
                result = unique(result, key, Normalizers::textOrEmpty);
            }
        }
        return result;
    }

    private static Yaml.Mapping unique(Yaml.Mapping service, String key, Function<Yaml, Object> identity) {
        List<Yaml> items = ValueReader.of(service).items(key);
        Map<Object, Yaml> kept = new LinkedHashMap<>();
        items.forEach(item -> kept.put(identity.apply(item), item));
        return kept.size() == items.size() ? service : Trees.withItems(service, key, List.copyOf(kept.values()));
    }

    private static Object device(Yaml item) {
        return Normalizers.scalarText(item)
                .flatMap(Devices::parse)
                .<Object>map(device -> device.target())
                .orElseGet(() -> Normalizers.textOrEmpty(item));
    }

    private static Object host(Yaml item) {
        String text = Normalizers.textOrEmpty(item);
        int addressStart = text.indexOf(':') + 1;
        return text.substring(0, addressStart) + AddressText.canonical(text.substring(addressStart));
    }

    private static String target(ValueReader use) {
        return use.text("target").or(() -> use.text("source")).orElse("");
    }

    /**
     * Returns the key by which duplicate ports are found. {@code 0.0.0.0} and {@code ::} count as no address, because a
     * port without an address is published on both.
     */
    private static Object port(ValueReader port) {
        return List.of(
                AddressText.ofPort(port.text(PortNormalizer.HOST_IP)),
                port.text("published"),
                port.text("target"),
                port.text("protocol").orElse("tcp"));
    }
}
