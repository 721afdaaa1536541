package io.stackctl.node.backup.restic;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A repository, accessed with restic 0.14 or later. Reads take no lock. Call it on a platform thread; an interrupt ends restic. */
public final class Restic {
    private static final Logger LOG = LoggerFactory.getLogger(Restic.class);
    private static final Pattern SAVED_SNAPSHOT_ID = Pattern.compile("(?m)^snapshot ([0-9a-f]{8,64}) saved");
    private static final Pattern REPOSITORY_ID = Pattern.compile("\"id\": *\"([0-9a-f]{64})\"");
    private static final Pattern VERSION = Pattern.compile("restic ([0-9]{1,4}\\.[0-9]{1,4}\\.[0-9]{1,4})");
    private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LOCK_POLL_INTERVAL = Duration.ofSeconds(5);
    private static final int EXIT_INCOMPLETE = 3;

    /**
     * Tags a marker snapshot that hides an incomplete snapshot that could not be removed. The marker's second tag is
     * the ID of the incomplete snapshot.
     */
    private static final String INCOMPLETE_MARKER_TAG = "stackctl-incomplete";

    /**
     * A shell script that bind-mounts each pair of source and target arguments, and then runs the command after {@code
     * --}. Without nosymfollow, a container could redirect restic to the host's files.
     */
    private static final String BIND_MOUNT_SCRIPT =
            "while [ \"$1\" != -- ]; do mount -n -o bind,ro,nosymfollow \"$1\" \"$2\" || exit 1; shift 2; done; shift; exec \"$@\"";

    private final ResticAccess access;
    private final ResticLimits limits;
    private final ResticProcess transfer;
    private final Optional<String> excluded;

    private enum Source {
        /** Files are skipped if their inode and times are those in the last snapshot of the same paths. */
        CHANGED_FILES,
        ALL_FILES,
        LIVE
    }

    /** An opened repository. {@code forNodes} has a password from which the passphrase cannot be derived. */
    public record PreparedRepository(String id, ResticAccess forNodes, boolean created) {
        @Override
        public String toString() {
            return "repository " + id;
        }
    }

    /** A snapshot, with its full ID. */
    public record Snapshot(String id, List<String> tags) {
        public Snapshot {
            tags = List.copyOf(tags);
        }
    }

    public Restic(ResticAccess access) {
        this(access, ResticLimits.DEFAULT);
    }

    Restic(ResticAccess access, ResticLimits limits) {
        this(new ResticProcess(access, limits.transfer()), limits, Optional.empty());
    }

    private Restic(ResticProcess transfer, ResticLimits limits, Optional<String> excluded) {
        this.access = transfer.access();
        this.limits = limits;
        this.transfer = transfer;
        this.excluded = excluded;
    }

    /** Backups leave out the files whose names match the glob pattern. */
    public Restic excluding(String pattern) {
        return new Restic(transfer, limits, Optional.of(pattern));
    }

    /** Keeps restic's cache in the directory. Do not verify data with it: the cache may have what the repository has lost. */
    public Restic withCache(Path directory) {
        return new Restic(transfer.withCache(directory), limits, excluded);
    }

    /** Reports roughly how many bytes a long command has processed. The listener must not block. */
    public Restic withProgress(LongConsumer listener) {
        return new Restic(transfer.withProgress(listener), limits, excluded);
    }

    /** Validates the settings and opens the repository. Unless {@code readOnly}, it creates a missing repository or node key. */
    public static PreparedRepository prepare(ResticAccess withPassphrase, boolean readOnly)
            throws IOException, InterruptedException {
        return new RepositorySetup(withPassphrase, ResticLimits.DEFAULT).run(readOnly);
    }

    /** The location without credentials. */
    public static String withoutCredentials(String location) {
        return AccessRules.withoutCredentials(location);
    }

    /** The installed version, such as {@code 0.14.0}. May be called on any thread. */
    public static Optional<String> version() {
        try {
            var result = ChildProcess.probe(List.of("restic", "version"), VERSION_TIMEOUT);
            return Optional.of(find(VERSION, result.messages()));
        } catch (IOException | TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    static boolean isAtLeast(int major, int minor) {
        int[] installed = Stream.of(version().orElse("0").split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
        return Arrays.compare(installed, new int[] {major, minor}) >= 0;
    }

    /** Opens the repository, and returns its ID. */
    public String repositoryId() throws IOException, InterruptedException {
        return find(REPOSITORY_ID, new ResticProcess(access, limits.query()).run("cat", "config", "--no-lock"));
    }

    /** The complete snapshots that have all the tags. */
    public List<Snapshot> snapshots(List<String> requiredTags) throws IOException, InterruptedException {
        var all = list(
                requiredTags.isEmpty()
                        ? List.of()
                        : List.of("--tag=" + String.join(",", requiredTags), "--tag=" + INCOMPLETE_MARKER_TAG));
        var hidden = new HashSet<String>();
        for (var snapshot : all) {
            if (snapshot.tags().contains(INCOMPLETE_MARKER_TAG)) {
                hidden.add(snapshot.id());
                hidden.addAll(snapshot.tags());
            }
        }
        return all.stream().filter(snapshot -> !hidden.contains(snapshot.id())).toList();
    }

    public boolean hasSnapshot(String snapshot) throws IOException, InterruptedException {
        return !list(List.of(requireValidId(snapshot))).isEmpty();
    }

    private List<Snapshot> list(List<String> filter) throws IOException, InterruptedException {
        var query = new ResticProcess(access, limits.query());
        return query.requireSuccess(
                        query.attempt(join(List.of("snapshots", "--no-lock", "--json"), filter), SnapshotList::read))
                .orElseThrow(Restic::unexpectedOutput);
    }

    /**
     * Saves entries of the directory as {@code /NAME}, and returns the snapshot's short ID. It reads every file,
     * regardless of its timestamps.
     */
    public String backup(Path directory, List<String> names, List<String> tags)
            throws IOException, InterruptedException {
        return backup(directory, names, tags, Source.ALL_FILES);
    }

    /** Like {@link #backup}, but does not read a file again whose inode and times are those in the last snapshot of the same paths. */
    public String backupChanged(Path directory, List<String> names, List<String> tags)
            throws IOException, InterruptedException {
        return backup(directory, names, tags, Source.CHANGED_FILES);
    }

    private String backup(Path directory, List<String> names, List<String> tags, Source source)
            throws IOException, InterruptedException {
        for (var name : names) {
            // Restic would skip a missing entry and still report success.
            if (!Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new IOException("cannot back up " + directory.resolve(name) + ": it does not exist");
            }
        }
        return save(transfer.in(directory, List.of()), names, tags, source);
    }

    /**
     * Saves directories that are in use, each under its key in {@code directories}. Restic cannot rename paths, so the
     * directories are bind-mounted under {@code scratch}, in restic's own mount namespace.
     */
    public String backupLive(Path scratch, Map<String, Path> directories, List<String> tags)
            throws IOException, InterruptedException {
        var launcher = new ArrayList<>(
                List.of("unshare", "--mount", "--propagation=slave", "sh", "-c", BIND_MOUNT_SCRIPT, "mount"));
        for (var entry : directories.entrySet()) {
            launcher.add(entry.getValue().toString());
            launcher.add(Files.createDirectory(scratch.resolve(entry.getKey())).toString());
        }
        launcher.add("--");
        return save(transfer.in(scratch, launcher), List.copyOf(directories.keySet()), tags, Source.LIVE);
    }

    private String save(ResticProcess process, List<String> names, List<String> tags, Source source)
            throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of("backup", "--force=" + (source != Source.CHANGED_FILES)));
        tags.forEach(tag -> arguments.add("--tag=" + tag));
        excluded.ifPresent(pattern -> arguments.add("--exclude=" + pattern));
        arguments.add("--");
        var exit =
                runWithLock(process, join(arguments, names), output -> BackupOutput.read(output, process.progress()));
        boolean incomplete = exit.result().code() == EXIT_INCOMPLETE;
        var saved = find(SAVED_SNAPSHOT_ID, incomplete ? exit.output() : process.requireSuccess(exit));
        if (incomplete
                && !(source == Source.LIVE
                        && onlyDeletedFileErrors(exit.result().messages()))) {
            discardIncomplete(saved);
            if (source == Source.CHANGED_FILES) {
                // Restic also reports an error if the last snapshot has lost data, as it has after a repair.
                return save(process, names, tags, Source.ALL_FILES);
            }
            throw new IOException("the backup was discarded because restic could not read all files: "
                    + AccessRules.redact(access, exit.result().summary()));
        }
        return saved;
    }

    /**
     * Whether the only errors are for files that were deleted during the backup. Restic's final warning proves that the
     * messages were not truncated.
     */
    private static boolean onlyDeletedFileErrors(String messages) {
        var others = messages.lines()
                .filter(line -> !line.isBlank() && !line.endsWith("no such file or directory"))
                .toList();
        return others.size() == 1 && others.getFirst().startsWith("Warning: ");
    }

    /**
     * Removes an incomplete snapshot, or marks it as incomplete if removal fails, as it does in an append-only
     * repository and while another backup runs.
     */
    private void discardIncomplete(String shortId) throws IOException, InterruptedException {
        String id = list(List.of(shortId)).stream()
                .findFirst()
                .orElseThrow(Restic::unexpectedOutput)
                .id();
        try {
            transfer.run("forget", id);
        } catch (ResticFailure failure) {
            LOG.info("marking snapshot {} as incomplete: {}", id, failure.getMessage());
            var process = transfer.withInput(id);
            process.requireSuccess(runWithLock(
                    process, List.of("backup", "--stdin", "--tag=" + INCOMPLETE_MARKER_TAG, "--tag=" + id)));
        }
    }

    /** Restores a snapshot into the directory, and verifies the contents of the files. */
    public void restore(String snapshot, Path target) throws IOException, InterruptedException {
        restore(snapshot, List.of(), target);
    }

    /** Restores only these entries of the snapshot's root, or all entries if {@code names} is empty. */
    public void restore(String snapshot, List<String> names, Path target) throws IOException, InterruptedException {
        var arguments = new ArrayList<>(List.of(
                "restore", requireValidId(snapshot), "--no-lock", "--verify", "--target=" + target.toAbsolutePath()));
        names.forEach(name -> arguments.add("--include=/" + name));
        if (restoresSparseFiles()) {
            arguments.add("--sparse");
        }
        transfer.run(arguments.toArray(String[]::new));
    }

    public static boolean restoresSparseFiles() {
        return isAtLeast(0, 15);
    }

    /** The total length of the files below an entry of the snapshot's root. */
    public long size(String snapshot, String name) throws IOException, InterruptedException {
        return transfer.requireSuccess(transfer.attempt(
                List.of("ls", "--no-lock", "--json", "--recursive", requireValidId(snapshot), "/" + name),
                Restic::sumSizes));
    }

    private static long sumSizes(InputStream listing) throws IOException {
        long sum = 0;
        try (var entries = JsonMapper.shared().readerFor(JsonNode.class).<JsonNode>readValues(listing)) {
            while (entries.hasNextValue()) {
                sum += entries.nextValue().path("size").asLong(0);
            }
        } catch (JacksonException _) {
            throw unexpectedOutput();
        }
        return sum;
    }

    /** Writes a file, or a directory as a tar archive. Another thread writes to {@code out}, and is interrupted if that blocks for minutes. */
    public void dump(String snapshot, String path, OutputStream out) throws IOException, InterruptedException {
        transfer.requireSuccess(transfer.attempt(
                List.of("dump", "--no-lock", "--quiet", "--", requireValidId(snapshot), path),
                output -> output.transferTo(out)));
    }

    /** Removes the snapshots, and then the data that no snapshot needs. */
    public void forget(List<String> ids) throws IOException, InterruptedException {
        for (int from = 0; from < ids.size(); from += ResticLimits.IDS_PER_COMMAND) {
            var arguments = new ArrayList<>(List.of("forget"));
            for (var id : ids.subList(from, Math.min(ids.size(), from + ResticLimits.IDS_PER_COMMAND))) {
                arguments.add(requireValidId(id));
            }
            transfer.requireSuccess(runWithLock(transfer, arguments));
        }
        transfer.requireSuccess(runWithLock(transfer, List.of("prune")));
    }

    /** Reads and verifies all data. A concurrent {@link #forget} can make it fail. */
    public void check() throws IOException, InterruptedException {
        transfer.run("check", "--no-lock", "--read-data");
    }

    /** Like {@link #check()}, but reads the data of only one of several parts, which are numbered from 1. */
    public void check(int part, int parts) throws IOException, InterruptedException {
        transfer.run("check", "--no-lock", "--read-data-subset=" + part + "/" + parts);
    }

    /** Runs a command that needs a lock. {@code restic unlock} removes only the locks of processes that are gone. */
    ResticProcess.Exit<String> runWithLock(ResticProcess process, List<String> arguments)
            throws IOException, InterruptedException {
        return runWithLock(process, arguments, ResticProcess::text);
    }

    private ResticProcess.Exit<String> runWithLock(
            ResticProcess process, List<String> arguments, ResticProcess.Parser<String> parser)
            throws IOException, InterruptedException {
        var deadline = Deadline.after(limits.lock());
        for (boolean first = true; ; first = false) {
            var exit = process.attempt(arguments, parser);
            int code = exit.result().code();
            if (code == 0
                    || code == EXIT_INCOMPLETE
                    || ResticFailure.of(access, exit.result()).reason() != ResticFailure.Reason.LOCKED
                    || (!first && deadline.hasExpired())) {
                return exit;
            }
            if (!first) {
                TimeUnit.NANOSECONDS.sleep(LOCK_POLL_INTERVAL.toNanos());
            }
            transfer.run("unlock");
        }
    }

    private static String requireValidId(String snapshot) throws IOException {
        if (!snapshot.matches("[0-9a-f]{8,64}")) {
            throw new IOException("a snapshot ID must have 8 to 64 hexadecimal digits");
        }
        return snapshot;
    }

    static String find(Pattern pattern, String output) throws IOException {
        return pattern.matcher(output)
                .results()
                .findFirst()
                .orElseThrow(Restic::unexpectedOutput)
                .group(1);
    }

    private static IOException unexpectedOutput() {
        return new IOException("unexpected output from restic; check that version 0.14 or later is installed");
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
