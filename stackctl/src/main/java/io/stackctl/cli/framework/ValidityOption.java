package io.stackctl.cli.framework;

import io.stackctl.cli.client.connection.Limits;
import io.stackctl.compose.GoDurations;
import java.time.Duration;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The {@code --valid} option: the validity period of a client certificate. */
public final class ValidityOption {
    private static final Pattern DAYS = Pattern.compile("(\\d{1,5})d");

    @Option(
            names = "--valid",
            paramLabel = "DURATION",
            description = "Validity period of the client certificate, e.g. 12h or 90d, at most 366d (default: 30d)")
    private String validity = "";

    public Duration duration() throws CommandException {
        if (validity.isEmpty()) {
            return Limits.CERTIFICATE_LIFETIME;
        }
        var days = DAYS.matcher(validity);
        return days.matches()
                ? Duration.ofDays(Integer.parseInt(days.group(1)))
                : GoDurations.parse(validity)
                        .filter(duration -> !duration.isNegative())
                        .orElseThrow(() -> CommandException.error(
                                "--valid " + validity + ": expected a duration such as 12h or 90d"));
    }
}
