package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.AddressText;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Service lists that are merged by key when two files define the service. Later entries win, even over earlier entries
 * of the same file, and the result is sorted by key.
 */
enum KeyedList {
    PORTS("ports", "published") {
        @Override
        Comparator<Yaml> order() {
            return Comparator.comparingLong(port -> Long.parseLong(key(port)));
        }

        @Override
        String key(Yaml item) {
            return ValueReader.of((Yaml.Mapping) item).text("published").orElse("0");
        }
    },
    VOLUMES("volumes", "target"),
    SECRETS("secrets", "source"),
    CONFIGS("configs", "source");

    private final String attribute;
    private final String keyName;

    KeyedList(String attribute, String keyName) {
        this.attribute = attribute;
        this.keyName = keyName;
    }

    String attribute() {
        return attribute;
    }

    Comparator<Yaml> order() {
        return Comparator.comparing(this::key);
    }

    String key(Yaml item) {
        return ValueReader.of((Yaml.Mapping) item).text(keyName).orElse("");
    }

    /** Removes exact duplicates and, for mounts, keeps the last entry for each target. */
    static Yaml deduplicate(String attribute, Yaml.Sequence list) {
        Map<Object, Yaml> kept = new LinkedHashMap<>();
        for (Yaml item : list.items()) {
            boolean mount = attribute.equals(VOLUMES.attribute) && item instanceof Yaml.Mapping;
            Object key = mount ? VOLUMES.key(item) : identity(attribute, item);
            kept.put(key, item);
        }
        return new Yaml.Sequence(List.copyOf(kept.values()), list.span());
    }

    /** A value that is equal for entries that differ at most in the spelling of a port's address. */
    private static Object identity(String attribute, Yaml item) {
        if (!attribute.equals(PORTS.attribute) || !(item instanceof Yaml.Mapping port)) {
            return JsonView.of(item);
        }
        Optional<String> address = AddressText.ofPort(ValueReader.of(port).text(PortNormalizer.HOST_IP));
        return List.of(address, JsonView.of(port.without(PortNormalizer.HOST_IP)));
    }

    /** An entry of the override replaces the base's entries with its key, but never another entry of the override. */
    Yaml merge(Yaml.Mapping base, Yaml.Mapping override, Span span) {
        Set<String> replaced = items(override).map(this::key).collect(Collectors.toSet());
        Map<Object, Yaml> kept = new LinkedHashMap<>();
        Stream.concat(items(base).filter(item -> !replaced.contains(key(item))), items(override))
                .forEach(item -> kept.put(identity(attribute, item), item));
        return new Yaml.Sequence(kept.values().stream().sorted(order()).toList(), span);
    }

    private Stream<Yaml> items(Yaml.Mapping service) {
        return service.get(attribute).orElse(null) instanceof Yaml.Sequence list
                ? list.items().stream()
                : Stream.empty();
    }

    /** Keeps only the last entry with each key, as {@code docker stack} does. */
    Yaml collapse(Yaml.Sequence list, Diagnostics.Collector diagnostics) {
        Map<String, Yaml> byKey = new LinkedHashMap<>();
        for (Yaml item : list.items()) {
            Yaml replaced = byKey.put(key(item), item);
            if (replaced != null
                    && replaced.span().source() == item.span().source()
                    && !identity(attribute, replaced).equals(identity(attribute, item))) {
                diagnostics.add(Diagnostic.at(
                                replaced.span(),
                                Code.COLLAPSED_ENTRY,
                                "this `" + attribute
                                        + "` entry is dropped: when several files define a service, only the last entry with the same `"
                                        + keyName + "` is kept")
                        .withLabel("to keep both, list `" + attribute
                                + "` only in the last file that defines this service")
                        .withRelated(item.span(), "replaced by this entry"));
            }
        }
        List<Yaml> kept = new ArrayList<>(byKey.values());
        kept.sort(order());
        return new Yaml.Sequence(kept, list.span());
    }
}
