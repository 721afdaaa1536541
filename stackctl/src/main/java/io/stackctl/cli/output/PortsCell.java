package io.stackctl.cli.output;

import io.stackctl.cluster.Status.HostPort;
import io.stackctl.spec.PortSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The PORTS cell: {@code *:80->80/tcp, *:30000-30002->80-82/tcp}. */
public final class PortsCell {
    private static final Comparator<PortSpec> ORDER = (left, right) -> {
        int order = left.protocol().text().compareTo(right.protocol().text());
        return order != 0
                ? order
                : Integer.compare(left.published().orElse(0), right.published().orElse(0));
    };

    private PortsCell() {}

    /**
     * Formats a service's ingress ports. Consecutive ports are merged into a range if published and target ports are
     * both consecutive, or if several published ports map to one target.
     */
    public static String ofService(List<PortSpec> ports) {
        var ranges = new ArrayList<PortRange>();
        for (PortSpec port : ports.stream().sorted(ORDER).toList()) {
            if (port.mode() != PortSpec.PublishMode.INGRESS || port.published().isEmpty()) {
                continue;
            }
            PortRange single = PortRange.of(port);
            Optional<PortRange> merged =
                    ranges.isEmpty() ? Optional.empty() : ranges.getLast().merge(single);
            if (merged.isPresent()) {
                ranges.set(ranges.size() - 1, merged.get());
            } else {
                ranges.add(single);
            }
        }
        return String.join(", ", ranges.stream().map(PortRange::text).toList());
    }

    /** Formats a task's host-mode ports. */
    public static String ofTask(List<HostPort> ports) {
        return String.join(
                ",",
                ports.stream()
                        .map(port -> "*:" + port.published() + "->" + port.target() + "/"
                                + port.protocol().text())
                        .toList());
    }

    private record PortRange(
            String address, String protocol, int published, int publishedEnd, int target, int targetEnd) {
        static PortRange of(PortSpec port) {
            int published = port.published().orElse(0);
            return new PortRange(
                    port.hostAddress().orElse("*"),
                    port.protocol().text(),
                    published,
                    published,
                    port.target(),
                    port.target());
        }

        Optional<PortRange> merge(PortRange next) {
            boolean same = address.equals(next.address) && protocol.equals(next.protocol);
            boolean overlaps = target != targetEnd && next.target <= targetEnd;
            if (same && isAdjacent(publishedEnd, next.published) && isAdjacent(targetEnd, next.target) && !overlaps) {
                return Optional.of(
                        new PortRange(address, protocol, published, next.publishedEnd, target, next.targetEnd));
            }
            return Optional.empty();
        }

        private static boolean isAdjacent(int end, int next) {
            return next == end || next == end + 1;
        }

        String text() {
            return address + ":" + range(published, publishedEnd) + "->" + range(target, targetEnd) + "/" + protocol;
        }

        private static String range(int from, int to) {
            return to > from ? from + "-" + to : Integer.toString(from);
        }
    }
}
