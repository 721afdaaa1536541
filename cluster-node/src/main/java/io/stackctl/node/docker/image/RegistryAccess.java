package io.stackctl.node.docker.image;

import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.RuntimeFailure.Kind;
import io.stackctl.node.io.Strings;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.wire.LoginSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes registry authentication errors and suggests a remedy. */
public final class RegistryAccess {
    /**
     * Errors are also recognized by these phrases, because the engine forwards the messages of registries and of its own
     * libraries with arbitrary status codes.
     */
    private static final List<String> AUTHENTICATION_PHRASES = List.of(
            "access denied",
            "error from registry: denied",
            "access to the resource is denied",
            "no basic auth credentials",
            "unauthorized",
            "authentication required",
            "authentication is required",
            "authorization failed",
            "authorization token has expired",
            "insufficient_scope",
            "incorrect username or password",
            "403 forbidden");

    /** The registry protocol's error code, followed by the registry's own text, or the status of a response without a body. */
    private static final Pattern DENIED = Pattern.compile("(?:^|[:\\n]\\s*)denied: |request to \\S+: 40[13]\\b");

    /** Matches credentials to redact, because a registry or its proxy may echo them in an error message. */
    private static final Pattern CREDENTIALS =
            Pattern.compile("(?i)(\\b(?:basic|bearer)\\s+)[a-z0-9+/=._~-]{8,}|(://)[^/@\\s]+(?=@)");

    private RegistryAccess() {}

    /** Whether the message quotes a registry that refused access. */
    public static boolean isDenial(String message) {
        var text = message.toLowerCase(Locale.ROOT);
        return AUTHENTICATION_PHRASES.stream().anyMatch(text::contains)
                || DENIED.matcher(text).find();
    }

    /** Reclassifies an authentication error as {@link Kind#LOGIN}. */
    public static RuntimeFailure classify(RuntimeFailure failure) {
        boolean isAuthError = failure.hasAccessDeniedStatus() || isDenial(failure.text());
        return isAuthError && !failure.unreachable() && !failure.hasRateLimitStatus()
                ? new RuntimeFailure(Kind.LOGIN, failure.text())
                : failure;
    }

    /**
     * Returns the failure's message for use in a sentence: on one line, with credentials redacted, and truncated,
     * because error responses can be pages long.
     */
    public static String safeMessage(RuntimeFailure failure) {
        var line = new StringBuilder();
        failure.text()
                .codePoints()
                .map(code -> Character.isISOControl(code) || Character.getType(code) == Character.FORMAT ? ' ' : code)
                .forEach(line::appendCodePoint);
        var clean = CREDENTIALS.matcher(line).replaceAll("$1$2***");
        return Strings.truncate(
                clean.strip().replaceAll(" {2,}", " ").replaceFirst("\\.$", ""), RegistryLimits.MAX_MESSAGE_LENGTH);
    }

    /** Returns the remedy for a denial of the credentials that the cluster stores, or of a request without any. */
    public static String remedy(String image, Optional<RegistryLogin> stored) {
        if (stored.isEmpty()) {
            return "if the image is private, run " + loginCommand(image) + ", then deploy with --with-registry-auth";
        }
        return "the registry rejected the credentials stored by an earlier deploy"
                + stored.get()
                        .source()
                        .map(source -> ", which came from " + source)
                        .orElse("")
                + ": " + renewal(image, stored.get());
    }

    /** Returns the remedy for a denial of the credentials that came with the request. */
    public static String remedyForSent(String image, RegistryLogin sent) {
        return "the registry rejected the credentials from " + sent.source().orElse("the client") + ": "
                + renewal(image, sent);
    }

    private static String renewal(String image, RegistryLogin rejected) {
        boolean isFromVariable = rejected.source().equals(Optional.of(LoginSource.VARIABLE));
        return (isFromVariable
                        ? "update or unset that variable, which takes precedence over docker login"
                        : "run " + loginCommand(image) + " again")
                + ", then deploy with --with-registry-auth";
    }

    private static String loginCommand(String image) {
        var registry = ImageRegistry.of(image);
        return "docker login" + (registry.equals(ImageRegistry.HUB) ? "" : " " + registry);
    }
}
