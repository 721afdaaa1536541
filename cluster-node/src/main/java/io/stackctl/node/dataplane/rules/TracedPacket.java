package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.rules.FilterRule.Condition;
import io.stackctl.node.dataplane.rules.FilterRule.Field;
import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What is known about an IPv4 packet from an arbitrary client.
 *
 * @param port the destination port; empty for a packet that is forwarded to some task
 * @param states its connection tracking state and status, in lower case
 * @param marked whether its connection has our mark
 * @param uplink the interface of the default route
 */
record TracedPacket(String protocol, OptionalInt port, Set<String> states, boolean marked, Optional<String> uplink) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
    private static final Pattern LOCAL_DEVICE =
            Pattern.compile("lo|(docker|veth|vx-|virbr|lxdbr).*|br-([0-9a-f]{12}|\\*)");
    private static final Map<String, String> PROTOCOL_NUMBERS = Map.of("6", "tcp", "17", "udp");

    /** Ordered from the weakest to the strongest. */
    enum Match {
        NO,
        MAYBE,
        YES
    }

    Match match(Condition condition) {
        if (condition.field() == Field.UNKNOWN) {
            return Match.MAYBE;
        }
        var best = Collections.max(condition.values().stream()
                .map(value -> match(condition.field(), value))
                .toList());
        return condition.negated() && best != Match.MAYBE ? of(best == Match.NO) : best;
    }

    /** Whether the condition selects particular clients, as opposed to all on the uplink. */
    boolean selectsClients(Condition condition) {
        if (condition.negated()) {
            return false;
        }
        if (condition.field() == Field.INPUT_DEVICE) {
            return uplink.isPresent() && condition.values().stream().noneMatch(name -> namesDevice(name, uplink.get()));
        }
        return condition.field() == Field.SOURCE && !condition.values().contains("0.0.0.0/0");
    }

    private Match match(Field field, String value) {
        if (value.startsWith("@")) {
            return Match.MAYBE;
        }
        var word = value.toLowerCase(Locale.ROOT);
        boolean forwarded = port.isEmpty();
        return switch (field) {
            case FAMILY -> of(word.equals("ip") || word.equals("ipv4"));
            case PROTOCOL -> of(PROTOCOL_NUMBERS.getOrDefault(word, word).equals(protocol));
            case PORT -> matchPort(value);
            case STATE -> of(states.contains(word));
            case CONNECTION_MARK ->
                word.startsWith(ConnectionMark.text(ConnectionMark.OURS)) ? of(marked) : Match.MAYBE;
            case SOURCE -> possibleIf(!value.startsWith("127."));
            case ADDRESS_TYPE -> possibleIf(!word.equals("broadcast") && !word.equals("multicast"));
            case INPUT_DEVICE -> matchInputDevice(value);
            case OUTPUT_DEVICE -> possibleIf(forwarded && (value.startsWith("br") || value.startsWith("vx")));
            case UNKNOWN -> Match.MAYBE;
        };
    }

    private Match matchInputDevice(String name) {
        return possibleIf(port.isEmpty() || !LOCAL_DEVICE.matcher(name).matches());
    }

    private Match matchPort(String value) {
        var range = RANGE.matcher(value);
        if (port.isEmpty() || !range.matches()) {
            return Match.MAYBE;
        }
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        return of(first <= port.getAsInt() && port.getAsInt() <= last);
    }

    private static boolean namesDevice(String pattern, String device) {
        return pattern.startsWith("@")
                || (pattern.endsWith("*") ? device.startsWith(pattern.replace("*", "")) : device.equals(pattern));
    }

    private static Match of(boolean matches) {
        return matches ? Match.YES : Match.NO;
    }

    private static Match possibleIf(boolean possible) {
        return possible ? Match.MAYBE : Match.NO;
    }
}
