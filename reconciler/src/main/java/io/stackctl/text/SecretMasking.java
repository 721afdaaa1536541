package io.stackctl.text;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Decides whether to mask a value in a plan. This is a heuristic based on the value's name and form, and it affects
 * only the output.
 */
public final class SecretMasking {
    private static final Pattern NAME = Pattern.compile(
            "PASSW|PASSPHRASE|SECRET|TOKEN|CREDENTIAL|PRIVATE|API_?KEY|ACCESS_?KEY|SIGNING_?KEY|(^|_)(PASS|PWD|KEY|SALT|DSN)$");

    /**
     * Credentials in a URL, such as {@code postgres://app:pw@db/app}, or in options, such as {@code pass=} of a network
     * mount.
     */
    private static final Pattern VALUE = Pattern.compile(
            "://[^/@:\\s]*+:[^/@\\s]++@|-----BEGIN |(?i:(password|passwd|passphrase|pwd|token|secret|(?<![a-z])pass)[=:])");

    /**
     * Words that suggest a secret only in the name of a variable, label or option. They are not applied to field paths,
     * because a service or a network may well be called {@code auth}.
     */
    private static final Pattern VARIABLE_NAME = Pattern.compile(
            "WEBHOOK|CONNECTION_?STRING|HTPASS|AUTHORIZATION|(AUTH|PASS|PWD|KEYS?|SALT|PEPPER|COOKIE|CREDS)(_|[0-9]*+$)"
                    + "|PW$|(^|_)(PW|PIN|PSK|JWT|HASH|SEED|LICENSE|DSN)(_|$)");

    /**
     * Matches secrets embedded in a value: command-line options, JSON and YAML keys, HTTP headers, DSNs, password
     * hashes, webhooks and well-known token prefixes.
     */
    private static final Pattern EMBEDDED =
            Pattern.compile("(?i:(?<![\\w-])--?[\\w.-]{0,40}(pass|password|passwd|pwd|token|secret|key|auth)[ =]"
                    + "|(password|passwd|pass|pwd|token|secret|key|auth)\\\\?[\"']\\s{0,4}[=:]"
                    + "|(api|access|account|secret|private)[_-]?key[=:]|[?&](key|sig|signature|auth)="
                    + "|authorization:|bearer |requirepass |identified by "
                    + "|(mysql|mariadb|mongo|sshpass).{0,200} -p|redis-cli.{0,200} -a |(-u|--user) [^\\s:]{1,100}+:"
                    + "|://hooks\\.|/webhooks?/)"
                    + "|:[^\\s:@]{1,200}+@(tcp|unix)\\(|://[^/@:\\s]{20,}+@|\\$(apr1|2[aby]|[156]|argon2id?)\\$|\\{SHA}"
                    + "|\\b(gh[pousr]_|github_pat_|glpat-|xox[abp]-|sk_live_|AKIA|eyJ)[\\w-]{10}");

    /** {@link #EMBEDDED} backtracks, so it only searches the start of a very long value. */
    private static final int MAX_SEARCH_LENGTH = 16_384;

    private SecretMasking() {}

    public static boolean shouldMask(String name, CharSequence value) {
        var normalized = name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
        // A name with a space is a field path such as "networks auth", not the name of a variable, label or option.
        boolean variable = !name.contains(" ");
        return NAME.matcher(normalized).find()
                || (variable && VARIABLE_NAME.matcher(normalized).find())
                || VALUE.matcher(value).find()
                || EMBEDDED.matcher(value)
                        .region(0, Math.min(value.length(), MAX_SEARCH_LENGTH))
                        .find();
    }
}
