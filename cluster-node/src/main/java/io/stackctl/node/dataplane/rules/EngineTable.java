package io.stackctl.node.dataplane.rules;

import io.stackctl.node.dataplane.tunnel.ConnectionMark;
import io.stackctl.node.dataplane.tunnel.HostProgram;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Inspects the table of an engine that uses the nftables firewall backend. That table drops packets even if another
 * table accepts them, so adding a rule does not help. It accepts only the mark that the operator sets with {@code
 * dockerd --bridge-accept-fwmark}.
 */
final class EngineTable {
    private static final String NAME = "docker-bridges";
    /** Depending on its version, nft lists a mask as {@code & MASK == VALUE} or, if the mask is a prefix, as {@code VALUE/LENGTH}. */
    private static final Pattern ACCEPTED = Pattern.compile(
            "meta mark (?:(?:&|and) 0x(?<mask>[0-9a-f]{1,8}) == )?0x(?<value>[0-9a-f]{1,8})(?:/(?<length>\\d{1,2}))? .*accept");

    private static final int HEXADECIMAL = 16;

    private final HostProgram nft;

    EngineTable(HostProgram nft) {
        this.nft = nft;
    }

    /** Returns empty if there is no such table, because the engine uses iptables or has no firewall. */
    Optional<Forwarding> forwarding() throws IOException {
        try {
            // Lists the table by name, because listing all tables makes nft read their full contents.
            return Optional.of(parse(nft.list("--terse", "--stateless", "list", "table", "ip", NAME)));
        } catch (HostProgram.CommandFailedException missing) {
            return Optional.empty();
        }
    }

    /** {@code table} is the output of {@code nft list table}. */
    static Forwarding parse(String table) {
        return ACCEPTED.matcher(table).results().anyMatch(EngineTable::matchesOurMark)
                ? Forwarding.MARKED
                : Forwarding.NONE;
    }

    private static boolean matchesOurMark(MatchResult rule) {
        int length = rule.group("length") == null ? Integer.SIZE : Integer.parseInt(rule.group("length"));
        int mask = rule.group("mask") == null
                ? (int) (-1L << (Integer.SIZE - length))
                : Integer.parseUnsignedInt(rule.group("mask"), HEXADECIMAL);
        return (ConnectionMark.OURS & mask) == Integer.parseUnsignedInt(rule.group("value"), HEXADECIMAL);
    }
}
