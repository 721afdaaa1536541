package io.stackctl.cli.commands.dashboard;

import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.StackId;
import io.stackctl.release.SeenVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The versions of stacks and services as text, which the page gets in each snapshot and returns with an action. */
final class SeenTokens {
    private static final Pattern STACK = Pattern.compile("stack:([^:]+):([^:\\s]+):([0-9]{1,18})");
    private static final Pattern SERVICE =
            Pattern.compile("service:([^:]+):([^:\\s]+):([1-9][0-9]{0,17}):(stopped|started)");

    private SeenTokens() {}

    static String format(SeenVersion version) {
        return switch (version) {
            case SeenVersion.OfStack stack ->
                "stack:" + stack.name() + ":" + stack.id().value() + ":" + stack.revision();
            case SeenVersion.OfService service ->
                "service:" + service.name() + ":" + service.id().value() + ":"
                        + service.version().value() + (service.stopped() ? ":stopped" : ":started");
        };
    }

    /** Parses tokens that are separated by commas. Returns empty if there is none, or if one is invalid. */
    static Optional<List<SeenVersion>> parse(String tokens) {
        var versions = new ArrayList<SeenVersion>();
        for (String token : tokens.split(",", -1)) {
            Matcher stack = STACK.matcher(token);
            Matcher service = SERVICE.matcher(token);
            if (stack.matches()) {
                versions.add(new SeenVersion.OfStack(
                        stack.group(1), new StackId(stack.group(2)), Long.parseLong(stack.group(3))));
            } else if (service.matches()) {
                versions.add(new SeenVersion.OfService(
                        service.group(1),
                        new ServiceId(service.group(2)),
                        new SpecVersion(Long.parseLong(service.group(3))),
                        service.group(4).equals("stopped")));
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(versions);
    }
}
