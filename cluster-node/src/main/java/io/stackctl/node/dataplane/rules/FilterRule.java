package io.stackctl.node.dataplane.rules;

import java.util.List;

/**
 * A rule of the host's firewall, as far as {@link PacketTrace} understands it.
 *
 * @param chain the target of a jump or goto
 */
record FilterRule(List<Condition> conditions, Action action, String chain) {
    enum Action {
        ACCEPT,
        DROP,
        RETURN,
        JUMP,
        GOTO,
        CONTINUE,
        UNKNOWN
    }

    enum Field {
        FAMILY,
        PROTOCOL,
        PORT,
        STATE,
        CONNECTION_MARK,
        SOURCE,
        ADDRESS_TYPE,
        INPUT_DEVICE,
        OUTPUT_DEVICE,
        UNKNOWN
    }

    /** Matches if the field has one of the values. Ranges and wildcards are in nftables syntax. */
    record Condition(Field field, boolean negated, List<String> values) {
        static final Condition UNKNOWN = new Condition(Field.UNKNOWN, false, List.of());
    }
}
