package io.stackctl.node.backup.restic;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A restic command that failed. */
final class ResticFailure extends IOException {
    private static final long serialVersionUID = 1;
    private static final int EXIT_NOT_FOUND = 127;

    /**
     * The cause of a failure, recognized by restic's message. Restic before 0.17 has one exit code for all causes, and
     * prints the same hint about a missing repository after any error.
     */
    enum Reason {
        PASSWORD("wrong password or no key found", "check the passphrase"),
        LOCKED(
                "repository is already locked",
                "another restic process is using it; a lock left by a killed process on another host expires after 30 minutes"),
        ABSENT(
                "unable to open config file.*(no such file|does ?n.t exist|\\b404\\b|Not ?Found)",
                "there is no repository there; check the location"),
        FULL("no space left", "free some disk space"),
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
        var reason = Stream.of(Reason.values())
                .filter(candidate ->
                        candidate.pattern.matcher(result.messages()).find())
                .findFirst()
                .orElseThrow();
        var lines = AccessRules.redact(access, result.messages())
                .lines()
                .filter(line -> !line.isBlank())
                .toList();
        var cause = Stream.concat(
                        lines.stream().limit(1),
                        lines.stream()
                                .filter(line -> line.startsWith("Fatal: "))
                                .limit(1))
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

    Reason reason() {
        return reason;
    }
}
