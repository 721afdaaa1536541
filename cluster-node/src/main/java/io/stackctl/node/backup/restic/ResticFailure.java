package io.stackctl.node.backup.restic;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A restic command that failed. */
public final class ResticFailure extends IOException {
    private static final long serialVersionUID = 1;
    private static final int EXIT_NOT_FOUND = 127;
    private static final Pattern RETRY_NOTICE = Pattern.compile(" returned error, retrying after \\S+: ");
    private static final Map<Integer, Reason> EXIT_CODES =
            Map.of(10, Reason.ABSENT, 11, Reason.LOCKED, 12, Reason.PASSWORD);

    /**
     * The cause of a failure. Restic before 0.17 has one exit code for all causes, and later versions have none for a
     * missing bucket, so each cause also has a pattern for restic's message.
     */
    enum Reason {
        PASSWORD("wrong password or no key found", "check the passphrase"),
        LOCKED(
                "repository is already locked",
                "another restic process is using it; a lock left by a killed process on another host expires after 30 minutes"),
        UNKNOWN_CA(
                "x509: (certificate signed by unknown authority|failed to load system roots)",
                "pass the certificate of the storage's CA with --cacert when you add, replace or restore from the repository"),
        CERTIFICATE(
                "x509: ",
                "check the names and dates in the storage's certificate, and the CA that was given with --cacert"),
        CREDENTIALS("(?i)Access ?Key ?Id|request signature", "check the storage's credentials"),
        ABSENT(
                "(?s)(unable to open config file|Stat\\(<config/).*(no such file|does ?n.t exist|[ (]404[ ):]|Not ?Found)",
                "there is no repository there; check the location"),
        FULL("no space left", "free some disk space"),
        DAMAGED(
                "ciphertext verification failed|wrong data returned|invalid data returned|hash does not match|not found in (repository|index)|[Uu]nknown blob|<data/.*(no such file|does not exist|too short)",
                "the repository is damaged; see `stackctl backup verify`"),
        UNREACHABLE(
                "dial tcp",
                "check the storage and the connection to it; a proxy is used only if the repository's --credentials-file sets HTTPS_PROXY or HTTP_PROXY"),
        OTHER("", "check the storage, its credentials and the connection to it");

        private final Pattern pattern;
        private final String remedy;

        Reason(String pattern, String remedy) {
            this.pattern = Pattern.compile(pattern);
            this.remedy = remedy;
        }
    }

    private final Reason reason;

    private ResticFailure(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static ResticFailure of(ResticAccess access, ChildProcess.Result result) {
        if (result.code() == EXIT_NOT_FOUND) {
            return new ResticFailure(
                    Reason.OTHER, "restic is not installed; install restic 0.14 or later on every node");
        }
        String errors = result.messages().lines().map(ResticFailure::decode).collect(Collectors.joining("\n"));
        Reason reason = EXIT_CODES.getOrDefault(result.code(), recognize(errors));
        var lines = AccessRules.redact(access, errors)
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        var cause = Stream.concat(
                        lines.stream().limit(1),
                        lines.stream()
                                .filter(line -> line.startsWith("Fatal: "))
                                .limit(1))
                .map(line -> RETRY_NOTICE.matcher(line).replaceFirst(" failed: "))
                .distinct()
                .map(line -> line.replace("Fatal: ", "").replaceAll("\\p{Cntrl}", " "))
                .map(line -> line.substring(0, Math.min(line.length(), ResticLimits.MAX_MESSAGE_LENGTH)))
                .reduce((first, last) -> first + "; " + last)
                .orElse("restic exited with code " + result.code());
        return new ResticFailure(
                reason,
                "repository " + AccessRules.withoutCredentials(access.getLocation()) + ": " + cause + "; "
                        + reason.remedy);
    }

    private static Reason recognize(String errors) {
        // This hint follows any error, and quotes the location.
        String cause = errors.split("Is there a repository at", 2)[0];
        return Stream.of(Reason.values())
                .filter(candidate -> candidate.pattern.matcher(cause).find())
                .findFirst()
                .orElseThrow();
    }

    /** With {@code --json}, restic 0.18 prints its last error as an object. */
    private static String decode(String line) {
        try {
            return line.startsWith("{")
                    ? JsonMapper.shared().readTree(line).path("message").asString(line)
                    : line;
        } catch (JacksonException _) {
            return line;
        }
    }

    /** Whether data in the repository is missing or corrupt, so that a retry cannot succeed. */
    public boolean isDamage() {
        return reason == Reason.DAMAGED;
    }

    Reason reason() {
        return reason;
    }
}
