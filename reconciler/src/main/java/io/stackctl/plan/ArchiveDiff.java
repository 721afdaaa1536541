package io.stackctl.plan;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Names the files that differ between two archives. Contents may hold passwords, so it shows only sizes and modes. */
final class ArchiveDiff {
    /** The number of files that a plan names for one archive. */
    private static final int NAMED = 100;

    private ArchiveDiff() {}

    /** {@code source} is the bound path, which the names start with. */
    static List<FieldChange> between(String source, Bytes before, Bytes after) {
        var old = entries(before);
        var now = entries(after);
        var paths = new TreeSet<>(old.keySet());
        paths.addAll(now.keySet());
        var changes = new ArrayList<FieldChange>();
        int more = 0;
        for (var path : paths) {
            var was = Optional.ofNullable(old.get(path));
            var is = Optional.ofNullable(now.get(path));
            if (was.equals(is)) {
                continue;
            }
            if (changes.size() == NAMED) {
                more++;
                continue;
            }
            var from = was.map(ArchiveDiff::describe);
            var to = is.map(ArchiveDiff::describe);
            var name = source + path.substring(ArchiveEntry.ROOT.length());
            changes.add(new FieldChange(name, from, from.equals(to) ? Optional.of("new content") : to, false, true));
        }
        if (more > 0) {
            changes.add(new FieldChange("...", Optional.empty(), Optional.of(more + " more changes"), false, true));
        }
        return changes;
    }

    private static SortedMap<String, ArchiveEntry> entries(Bytes archive) {
        var entries = new TreeMap<String, ArchiveEntry>();
        try {
            Manifest.read(archive.toArray()).entries().forEach(entry -> entries.put(entry.path(), entry));
        } catch (InvalidArchive _) {
            // A manager of an earlier version stores an archive unchecked. No node unpacks it, so it has no files.
        }
        return entries;
    }

    private static String describe(ArchiveEntry entry) {
        return switch (entry) {
            case ArchiveEntry.Directory(var _, int mode) -> "directory, mode " + Integer.toOctalString(mode);
            case ArchiveEntry.Regular(var _, int mode, int size, var _) ->
                size + " bytes, mode " + Integer.toOctalString(mode);
            case ArchiveEntry.Link(var _, var target) -> "link to " + target;
        };
    }
}
