package io.stackctl.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Lets the CI jobs of one repository exchange their OpenID Connect (OIDC) token for a client certificate.
 *
 * @param issuer the URL that a token's {@code iss} claim must equal
 * @param repositoryId the provider's numeric ID, because a repository's name can pass to another owner
 * @param ref the job's full Git ref, or a prefix followed by {@code *}; empty for any
 * @param environment the job's deployment environment; empty for any
 * @param life the validity period of each certificate
 * @param events the events that may have triggered the job; empty for any
 * @param workflow the path of the job's workflow or pipeline file in the repository; empty for any
 */
public record TrustRule(
        String name,
        Provider provider,
        String issuer,
        long repositoryId,
        Optional<String> ref,
        Optional<String> environment,
        Grant grant,
        Duration life,
        List<String> events,
        Optional<String> workflow) {

    public static final Duration LIFE = Duration.ofHours(1);
    private static final Duration MIN_VALIDITY = Duration.ofMinutes(5);
    private static final Duration MAX_VALIDITY = Duration.ofHours(12);
    private static final int MAX_TEXT_LENGTH = 255;
    private static final int MAX_EVENTS = 20;
    /**
     * The pattern of rule names. The length limit leaves room to append a CI run ID when the name is used in a
     * certificate's name.
     */
    private static final String NAME = "[a-zA-Z0-9][a-zA-Z0-9_.-]{0,39}";

    public TrustRule {
        events = List.copyOf(events);
    }

    /** A CI system. It determines which claims identify a job. */
    public enum Provider {
        GITHUB("https://token.actions.githubusercontent.com"),
        GITLAB("https://gitlab.com");

        private final String issuer;

        Provider(String issuer) {
            this.issuer = issuer;
        }

        /** The issuer of the provider's hosted service. */
        public String issuer() {
            return issuer;
        }

        /** The path of the workflow or pipeline file in the CI template for this provider. */
        public String exampleWorkflow() {
            return switch (this) {
                case GITHUB -> ".github/workflows/deploy.yml";
                case GITLAB -> ".gitlab-ci.yml";
            };
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Matches an HTTPS URL, or an HTTP URL on the loopback address, that has no credentials and only legal URL
     * characters.
     */
    private static final Pattern SECURE_URL = Pattern.compile(
            "(https://([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+])|http://(127\\.0\\.0\\.1|\\[::1]))"
                    + "(:[0-9]{1,5})?([/?](?!.*%(?![0-9A-Fa-f]{2}))[\\w.~!$&'()*+,;=:@/?%-]*)?");

    /**
     * The audience that a token must name. It differs between clusters, so a cluster that receives a token cannot
     * replay it against another cluster.
     */
    public static String audience(String rootDigest) {
        return "stackctl:" + rootDigest;
    }

    /** Whether signing keys may be fetched from the URL: over HTTPS, or from this host. */
    public static boolean isSecure(String url) {
        return SECURE_URL.matcher(url).matches();
    }

    public boolean acceptsRef(String actual) {
        return ref.map(pattern -> pattern.endsWith("*")
                        ? actual.startsWith(pattern.substring(0, pattern.length() - 1))
                        : actual.equals(pattern))
                .orElse(true);
    }

    /** Whether the rule has a condition on the event or the workflow. */
    public boolean restrictsTrigger() {
        return !events.isEmpty() || workflow.isPresent();
    }

    /** Explains why the rule is invalid. */
    public Optional<String> problem() {
        if (!name.matches(NAME)) {
            return Optional.of("invalid rule name \"" + name + "\": use up to 40 letters, digits, _, . and -");
        }
        if (issuer.length() > MAX_TEXT_LENGTH
                || !isSecure(issuer)
                || issuer.endsWith("/")
                || issuer.contains("?")
                || issuer.contains("#")) {
            return Optional.of(
                    "invalid --issuer: expected an https:// URL without credentials, a query or a trailing slash, such as "
                            + provider.issuer());
        }
        if (repositoryId <= 0) {
            return Optional.of("invalid --repository-id " + repositoryId
                    + ": expected the numeric ID of the repository or project");
        }
        if (ref.filter(pattern -> pattern.length() > MAX_TEXT_LENGTH || !pattern.matches("refs/[^*\\s]*\\*?"))
                .isPresent()) {
            return Optional.of(
                    "invalid --ref: expected a full ref such as refs/heads/main, or a prefix such as 'refs/tags/v*'");
        }
        if (environment
                .filter(text -> text.isEmpty() || text.length() > MAX_TEXT_LENGTH)
                .isPresent()) {
            return Optional.of("invalid --environment: expected a name of 1 to " + MAX_TEXT_LENGTH + " characters");
        }
        if (life.compareTo(MIN_VALIDITY) < 0 || life.compareTo(MAX_VALIDITY) > 0) {
            return Optional.of("invalid --valid: expected between " + MIN_VALIDITY.toMinutes() + " minutes and "
                    + MAX_VALIDITY.toHours() + " hours");
        }
        return triggerProblem().or(grant::problem);
    }

    private Optional<String> triggerProblem() {
        if (events.size() > MAX_EVENTS || events.stream().anyMatch(event -> !event.matches("[a-z_]{1,64}"))) {
            return Optional.of("invalid --event: expected up to " + MAX_EVENTS + " names of events, such as push");
        }
        var pattern = switch (provider) {
            case GITHUB -> "\\.github/workflows/[^/@*\\p{Cc}]+\\.ya?ml";
            case GITLAB -> "(?!\\.{0,2}/)[^@*\\p{Cc}]+";
        };
        return workflow.filter(path -> path.length() > MAX_TEXT_LENGTH || !path.matches(pattern))
                .map(_ -> "invalid --workflow: expected the file's path in the repository, without a ref, such as "
                        + provider.exampleWorkflow());
    }
}
