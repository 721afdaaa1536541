package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.BackupClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.compose.GoDurations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that select backups. An empty value is refused: an unset shell variable must not select the newest backup. */
public final class SelectorOptions {
    @Option(
            names = "--id",
            paramLabel = "ID",
            description = "Select a backup by its ID, or a snapshot by the start of its ID")
    private Optional<String> id = Optional.empty();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "Ignore backups after this time: RFC 3339, a local date with an optional time (2026-01-02 15:04), or a duration ago (90m, 2d)")
    private Optional<String> at = Optional.empty();

    @Option(names = "--repository", paramLabel = "REPOSITORY", description = "Read only this repository")
    private Optional<String> repository = Optional.empty();

    @Option(
            names = "--cluster",
            paramLabel = "ID",
            description =
                    "Select the backups of the cluster whose ID starts with this; ID/LINE selects one copy of a restored cluster")
    private Optional<String> cluster = Optional.empty();

    @Option(names = "--from", paramLabel = "NODE", description = "Select the backups that were taken on this node")
    private Optional<String> from = Optional.empty();

    boolean isSpecified() {
        return Stream.of(id, at, repository, cluster, from).anyMatch(Optional::isPresent);
    }

    BackupClient.Selector selector(CommandContext context, String target) throws CommandException {
        return new BackupClient.Selector(
                ifGiven(target),
                notBlank("--repository", repository),
                notBlank("--id", id),
                time(at, context.clock().instant()),
                notBlank("--cluster", cluster),
                notBlank("--from", from));
    }

    /** Converts an argument that defaults to the empty string, because the fast parser cannot set an Optional. */
    static Optional<String> ifGiven(String argument) {
        return argument.isEmpty() ? Optional.empty() : Optional.of(argument);
    }

    static Optional<String> notBlank(String option, Optional<String> argument) throws CommandException {
        if (argument.filter(String::isBlank).isPresent()) {
            throw CommandException.error(option + " must not be empty");
        }
        return argument;
    }

    /** Parses {@code --at}. A date alone means the start of that day. */
    public static Optional<Instant> time(Optional<String> argument, Instant now) throws CommandException {
        if (argument.isEmpty()) {
            return Optional.empty();
        }
        var text = argument.get().strip().replace(' ', 'T');
        var ago = text.matches("[0-9]{1,4}d")
                ? Optional.of(Duration.parse("P" + text))
                : GoDurations.parse(text).filter(duration -> !duration.isNegative());
        if (ago.isPresent()) {
            return Optional.of(now.minus(ago.get()));
        }
        try {
            var time = DateTimeFormatter.ISO_DATE_TIME.parseBest(
                    text.contains("T") ? text : text + "T00:00", Instant::from, LocalDateTime::from);
            var instant = time instanceof LocalDateTime local
                    ? local.atZone(ZoneId.systemDefault()).toInstant()
                    : Instant.from(time);
            // Listings show whole seconds, and a time that is copied from a listing must still select that backup, so
            // round up to the end of the second.
            return Optional.of(
                    text.contains(".") ? instant : instant.plusSeconds(1).minusNanos(1));
        } catch (DateTimeException _) {
            throw CommandException.error(
                    "invalid --at \"" + argument.get()
                            + "\": use a time such as 2026-01-02T15:04:05Z or \"2026-01-02 15:04\", or a duration such as 90m or 2d");
        }
    }
}
