package io.stackctl.cli.client.connection;

import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Trust;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The comment at the top of a client certificate file. It is the only record of the name and grant that a client has
 * once its certificate has expired, so its wording is a stored format. It is used for advice, never for access.
 */
public record CertificateHeading(String name, Grant grant) {
    private static final Pattern HEADING = Pattern.compile("# Client certificate (\\S+) \\(\\S+\\) of swarm \\S+ "
            + "valid until \\S+ (?:This file grants full control|It was issued with role (view|deploy) for stacks "
            + "([\\w.*, -]+):)");
    private static final Pattern ALLOWANCE = Pattern.compile("\\[allow ((?:[\\w.*+-]|%[0-9A-F]{2})++)]");

    /** Returns the comment, without line breaks. */
    public static String text(Trust.Client client, String cluster) {
        return "Client certificate " + client.name() + " (" + client.id() + ") of swarm " + cluster + ", valid until "
                + client.expires()
                + (client.grant().isAdmin()
                        ? ". This file grants full control of the swarm: protect it like a root SSH key."
                        : ". It was issued with " + client.grant().text() + ": protect it like a password.")
                + client.grant().allowances().stream()
                        .map(allowance -> " [allow " + URLEncoder.encode(allowance, StandardCharsets.UTF_8) + "]")
                        .collect(Collectors.joining());
    }

    /** Returns empty if the comment was removed from the file. */
    static Optional<CertificateHeading> read(String file) {
        var heading = HEADING.matcher(file);
        if (!heading.find()) {
            return Optional.empty();
        }
        if (heading.group(2) == null) {
            return Optional.of(new CertificateHeading(heading.group(1), Grant.ADMIN));
        }
        var allowances = ALLOWANCE
                .matcher(file)
                .results()
                .map(match -> URLDecoder.decode(match.group(1), StandardCharsets.UTF_8))
                .toList();
        var role = Grant.Role.valueOf(heading.group(2).toUpperCase(Locale.ROOT));
        var grant = new Grant(role, List.of(heading.group(3).split(", ", -1)), allowances);
        return Optional.of(new CertificateHeading(heading.group(1), grant));
    }
}
