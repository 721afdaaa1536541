package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandException;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Docker's Raft snapshot flags, accepted only with the fixed values that stackctl uses: snapshots are triggered by the
 * growth of the log, and only the newest is kept.
 */
final class SnapshotOptions {
    private static final int INTERVAL = 10_000;

    @Option(
            names = "--max-snapshots",
            paramLabel = "COUNT",
            description = "Number of older Raft snapshots to keep; only 0 is supported")
    private Optional<Integer> maxSnapshots = Optional.empty();

    @Option(
            names = "--snapshot-interval",
            paramLabel = "ENTRIES",
            description = "Number of Raft log entries between snapshots; only 10000 is supported")
    private Optional<Integer> interval = Optional.empty();

    boolean isSpecified() {
        return maxSnapshots.isPresent() || interval.isPresent();
    }

    void check() throws CommandException {
        if (maxSnapshots.map(count -> count != 0).orElse(false)) {
            throw CommandException.error(
                    "--max-snapshots: only the newest snapshot is kept, because an older one could not be reused; "
                            + "omit the flag and take backups with `stackctl cluster backup` instead");
        }
        if (interval.map(entries -> entries != INTERVAL).orElse(false)) {
            throw CommandException.error("--snapshot-interval: a snapshot is always taken after " + INTERVAL
                    + " entries or 64 MiB of log, whichever comes first; omit the flag");
        }
    }
}
