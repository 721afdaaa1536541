package io.stackctl.outage;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One way in which a deploy costs requests to a service that is serving now.
 *
 * @param service the name without the stack's prefix
 * @param addresses the affected ports, or the affected names on {@code network}; empty if the whole service is affected
 * @param successor the service that takes over
 * @param storage describes the mounts that only one task may have at a time, if they are the cause
 */
public record Outage(
        String service,
        Kind kind,
        List<String> addresses,
        Optional<String> network,
        Optional<String> successor,
        Optional<Remedy> remedy,
        Optional<String> storage) {
    private static final int MAX_ADDRESSES_IN_MESSAGE = 5;

    /** What happens to the service. */
    public enum Kind {
        /** No task serves until a new one is ready. */
        DOWN,
        /** The last task stops, and no new one takes over. */
        STAYS_DOWN,
        /** The service, or some of its addresses, pass to another service that is not ready yet. */
        HANDOVER,
        ADDRESS_REMOVED,
        /** A port closes on a node because its task stops there, or because it changes its mode. */
        HOST_PORT,
        /** The program seems to move to another port, which a service name does not translate. */
        TARGET_MOVED,
        PROXY_PROTOCOL,
        /** Traefik keeps sending requests to tasks that have stopped. */
        TRAEFIK;

        public String text() {
            return hyphenated(this);
        }
    }

    /** What avoids an outage. */
    public enum Remedy {
        START_FIRST("order: start-first"),
        LOWER_PARALLELISM("parallelism: 1"),
        CONCURRENT("if two versions can use those files at once, unlike a database's, x-concurrent: true"),
        KEEP_NAME("keeping the name and adding a network alias"),
        KEEP_ADDRESS("keeping the old address until its clients have moved"),
        LISTEN_ON_BOTH("listening on both ports for one release"),
        SECOND_PORT("publishing a second port instead"),
        LBSWARM("the label traefik.swarm.lbswarm=true, deployed on its own first,"),
        LONGER_DRAIN("x-drain: 30s");

        private final String advice;

        Remedy(String advice) {
            this.advice = advice;
        }

        public String text() {
            return hyphenated(this);
        }
    }

    public Outage {
        addresses = List.copyOf(addresses);
    }

    static Outage of(String service, Kind kind, List<String> ports) {
        return new Outage(service, kind, ports, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    Outage avoidedBy(Remedy other) {
        return avoidedBy(other, Optional.empty());
    }

    Outage avoidedBy(Remedy other, Optional<String> cause) {
        return new Outage(service, kind, addresses, network, successor, Optional.of(other), cause);
    }

    Outage withoutRemedy() {
        return new Outage(service, kind, addresses, network, successor, Optional.empty(), Optional.empty());
    }

    public String message() {
        return fact()
                + storage.map(cause -> ", because it writes " + cause).orElse("")
                + remedy.map(known -> "; " + known.advice + " avoids that").orElse("");
    }

    private String fact() {
        return switch (kind) {
            case DOWN -> service + " is down until its new task is ready";
            case STAYS_DOWN -> service + " goes down, and no new task takes over";
            case HANDOVER ->
                service + " is down" + (addresses.isEmpty() ? "" : " at " + addressText()) + " until "
                        + successor.orElse("another service") + " is ready to take over";
            case ADDRESS_REMOVED -> service + " is no longer reachable at " + addressText();
            case HOST_PORT ->
                service + " is down at " + addressText()
                        + " on each node that releases it, because only one listener can hold a host port";
            case TARGET_MOVED ->
                service + " is down for containers that call it by name at " + addressText()
                        + ", unless its new version still listens there";
            case PROXY_PROTOCOL ->
                service + " fails requests at " + addressText()
                        + " until its tasks expect the new PROXY protocol setting, which applies to all of them at once";
            case TRAEFIK -> service + " loses the requests that Traefik sends to its stopped tasks";
        };
    }

    private String addressText() {
        int shown = Math.min(addresses.size(), MAX_ADDRESSES_IN_MESSAGE);
        String list = (addresses.size() == 1 ? " " : "s ")
                + String.join(", ", addresses.subList(0, shown))
                + (shown < addresses.size() ? " and " + (addresses.size() - shown) + " more" : "");
        return network.map(name -> "the name" + list + " on network " + name).orElse("port" + list);
    }

    private static String hyphenated(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
