package io.stackctl.port;

import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Indexes the ports of one spec, which may publish thousands. */
final class PortMap {
    private final Map<Integer, List<PortSpec>> byPublished = new TreeMap<>();
    private final Map<Integer, List<PortSpec>> byTarget = new TreeMap<>();

    PortMap(ServiceSpec spec) {
        for (PortSpec port : spec.ports()) {
            port.published()
                    .ifPresent(number -> byPublished
                            .computeIfAbsent(number, _ -> new ArrayList<>())
                            .add(port));
            byTarget.computeIfAbsent(port.target(), _ -> new ArrayList<>()).add(port);
        }
    }

    /** The target that this spec has for another version's port. Empty if it has neither that published port nor its target. */
    Optional<Integer> targetFor(PortSpec port) {
        return port.published().map(byPublished::get).orElse(List.of()).stream()
                .filter(port::overlaps)
                .findFirst()
                .or(() -> byTarget.getOrDefault(port.target(), List.of()).stream()
                        .filter(own -> own.protocol() == port.protocol())
                        .findFirst())
                .map(PortSpec::target);
    }
}
