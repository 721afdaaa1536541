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

/**
 * Lists the files that differ between two archives of an uploaded bind mount. Contents may hold passwords, so it shows
 * only sizes and modes.
 */
final class ArchiveDiff {
    /** The maximum number of files that a plan lists for one archive. */
    private static final int MAX_LISTED_FILES = 100;

    private ArchiveDiff() {}

    /** {@code source} is the source path of the bind mount; each listed file name starts with it. */
    static List<FieldChange> between(String source, Bytes before, Bytes after) {
        var oldEntries = entries(before);
        var newEntries = entries(after);
        var paths = new TreeSet<>(oldEntries.keySet());
        paths.addAll(newEntries.keySet());
        var changes = new ArrayList<FieldChange>();
        int omitted = 0;
        for (var path : paths) {
            var oldEntry = Optional.ofNullable(oldEntries.get(path));
            var newEntry = Optional.ofNullable(newEntries.get(path));
            if (oldEntry.equals(newEntry)) {
                continue;
            }
            if (changes.size() == MAX_LISTED_FILES) {
                omitted++;
                continue;
            }
            var from = oldEntry.map(ArchiveDiff::describe);
            var to = newEntry.map(ArchiveDiff::describe);
            var name = source + path.substring(ArchiveEntry.ROOT.length());
            changes.add(new FieldChange(name, from, from.equals(to) ? Optional.of("new content") : to, false, true));
        }
        if (omitted > 0) {
            changes.add(new FieldChange("...", Optional.empty(), Optional.of(omitted + " more changes"), false, true));
        }
        return changes;
    }

    private static SortedMap<String, ArchiveEntry> entries(Bytes archive) {
        var entries = new TreeMap<String, ArchiveEntry>();
        try {
            Manifest.read(archive.toArray()).entries().forEach(entry -> entries.put(entry.path(), entry));
        } catch (InvalidArchive _) {
            // Older managers store archives without validating them. No node unpacks an invalid archive, so treat it as
            // empty.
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
