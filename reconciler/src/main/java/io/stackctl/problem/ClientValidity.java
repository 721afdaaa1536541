package io.stackctl.problem;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Trust;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The validity period of a client certificate. Managers and the CLI use it to give the same advice. */
public record ClientValidity(Instant start, Instant end) {
    /** A certificate with a shorter lifetime is meant to expire. */
    private static final Duration SHORT_LIFETIME = Duration.ofDays(2);

    private static final Duration MAX_NOTICE = Duration.ofDays(7);

    /** How long an expired certificate is still reported, with the role that its replacement needs. */
    private static final Duration RETENTION = Duration.ofDays(14);

    private static final Pattern SHELL_WORD = Pattern.compile("[\\w@+=:,./-]+");

    public static ClientValidity of(Trust.Client client) {
        return new ClientValidity(client.issuedAt(), client.expires());
    }

    public boolean isShortLived() {
        return lifetime().compareTo(SHORT_LIFETIME) < 0;
    }

    public boolean hasEnded(Instant now) {
        return !now.isBefore(end);
    }

    /** The notice is at most a third of the lifetime, so that a new certificate never starts with a warning. */
    public boolean needsAttention(Instant now) {
        Duration third = lifetime().dividedBy(3);
        Duration notice = third.compareTo(MAX_NOTICE) < 0 ? third : MAX_NOTICE;
        return !isShortLived() && !now.isBefore(end.minus(notice)) && now.isBefore(end.plus(RETENTION));
    }

    /** The command that creates a certificate with this name, grant and lifetime, quoted for a shell. */
    public String replacementCommand(String name, Grant grant) {
        var arguments = new ArrayList<>(List.of(name, "--role", grant.role().text()));
        grant.stacks().forEach(stack -> arguments.addAll(List.of("--stack", stack)));
        grant.allowances().forEach(allowance -> arguments.addAll(List.of("--allow", allowance)));
        arguments.addAll(List.of("--valid", roundedLifetime(), "-o", replacementFile(name)));
        return "stackctl swarm client create "
                + arguments.stream().map(ClientValidity::quote).collect(Collectors.joining(" "));
    }

    /** The default name would not work, because the old file probably has it and is never overwritten. */
    public String replacementFile(String name) {
        return name + "-after-" + LocalDate.ofInstant(end, ZoneOffset.UTC) + ".pem";
    }

    private Duration lifetime() {
        return Duration.between(start, end);
    }

    private String roundedLifetime() {
        return isShortLived()
                ? Math.max(1, lifetime().plusMinutes(30).toHours()) + "h"
                : lifetime().plusHours(12).toDays() + "d";
    }

    private static String quote(String word) {
        return SHELL_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
