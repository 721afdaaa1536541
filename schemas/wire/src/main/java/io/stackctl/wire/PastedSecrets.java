package io.stackctl.wire;

import io.stackctl.wire.tls.PemText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes secrets in a program's arguments and variables by their form, and hides them in messages. Only the input is
 * searched, so a token that a command prints on purpose stays visible.
 */
public final class PastedSecrets {
    private static final String HIDDEN = "[hidden]";

    /** Messages split, shorten and lowercase values, so every part of a secret with this length is hidden. */
    private static final int PART_LENGTH = 12;

    private static final List<Pattern> FORMS = List.of(
            Pattern.compile("(?s)-----BEGIN [A-Z0-9 ]+-----(.+?)(?:-----END|\\z)"),
            // A key without its PEM header: a DER sequence in base64.
            Pattern.compile("(?:^|[=\\s])(M[CHI][A-Za-z0-9+/]{62}[A-Za-z0-9+/=\\s\\\\]*)"),
            Pattern.compile("SWM(?:TKN|KEY)-\\d-([\\w+/-]{12,})"),
            // A JWT.
            Pattern.compile("\\b(eyJ[\\w-]++\\.[\\w-]{12,}+\\.[\\w-]*)"),
            // Access tokens of GitHub, GitLab and Docker Hub.
            Pattern.compile("\\b(?:gh[opsu]_(?=\\p{Alnum}{20})|github_pat_|glpat-|dckr_pat_)([\\w-]{20,})"),
            // The content of Docker's config.json.
            Pattern.compile("\"(?:auth|password|identitytoken)\"\\s*:\\s*(\"[^\"]+\")"),
            // A URL's password, with its delimiters so that a short one does not match ordinary words.
            // The colon of a port, of an IPv6 address or of the next URL in a list does not start one.
            Pattern.compile("://[^/:\\[\\s]*+(?!://|:\\d{1,5}[/,])(:\\S+@)"),
            Pattern.compile("https?://([^/:@\\s]{12,})@"));

    private static final Pattern BASE64 = Pattern.compile("([A-Za-z0-9+/]{40}[A-Za-z0-9+/\\s\\\\]*)");
    private static final Pattern URL_PATH = Pattern.compile("https?://[^/?\\s]++(\\S+)");
    /** Commits and digests are public, and messages need them in image references. */
    private static final Pattern LONG_SEGMENT = Pattern.compile("(?<![\\w%-]|/commits?/|sha256:)([\\w%-]{20,})");
    /** Tells a token or a UUID from the name of a bucket, which consists of lowercase words. */
    private static final Pattern RANDOM = Pattern.compile("[A-Z]|[a-z0-9]{20}|[0-9a-f]{4}-[0-9a-f]{12}");

    private PastedSecrets() {}

    public static boolean containsSecret(String input) {
        return !find(input).isEmpty();
    }

    /** Removes the user and password from an engine's address. The daemon accepts them, but does not use them. */
    public static String withoutLogin(String address) {
        return address.replaceFirst("\\b((?:tcp|https?)://)[^/\\s]*@", "$1");
    }

    /** Returns the message without the secrets that the inputs contain. */
    public static String hide(String message, List<String> inputs) {
        var text = message;
        var parts = new HashSet<String>();
        for (var secret : inputs.stream().flatMap(input -> find(input).stream()).toList()) {
            if (secret.length() < PART_LENGTH) {
                text = text.replace(secret, HIDDEN);
            }
            addParts(parts, secret);
            // As a path, the value loses repeated slashes.
            addParts(parts, secret.replaceAll("/+", "/"));
        }
        return parts.isEmpty() ? text : hideParts(text, parts);
    }

    private static List<String> find(String input) {
        var secrets = new ArrayList<String>();
        FORMS.forEach(form -> matches(form, input).forEach(secrets::add));
        matches(BASE64, input).filter(run -> PemText.decode(run).isPresent()).forEach(secrets::add);
        matches(URL_PATH, input)
                .flatMap(path -> matches(LONG_SEGMENT, path))
                .filter(RANDOM.asPredicate())
                .forEach(secrets::add);
        secrets.removeIf(String::isBlank);
        return secrets;
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static void addParts(Set<String> parts, String secret) {
        for (int start = 0; start + PART_LENGTH <= secret.length(); start++) {
            parts.add(part(secret, start));
        }
    }

    private static String part(String text, int start) {
        return text.substring(start, start + PART_LENGTH).toLowerCase(Locale.ROOT);
    }

    private static String hideParts(String text, Set<String> parts) {
        var hidden = new BitSet();
        for (int start = 0; start + PART_LENGTH <= text.length(); start++) {
            if (parts.contains(part(text, start))) {
                hidden.set(start, start + PART_LENGTH);
            }
        }
        var result = new StringBuilder();
        int position = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(position)) {
            result.append(text, /* start= */ position, /* end= */ start).append(HIDDEN);
            position = hidden.nextClearBit(start);
        }
        return result.append(text, position, text.length()).toString();
    }
}
