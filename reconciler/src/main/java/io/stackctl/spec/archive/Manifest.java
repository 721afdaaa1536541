package io.stackctl.spec.archive;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The table of contents at the start of an archive: a header line, a line of ASCII text for each entry, and an empty line. It identifies
 * the archive, so that two clients agree on a version even if they compress differently.
 *
 * @param entries the root first, and each directory before its contents
 */
public record Manifest(List<ArchiveEntry> entries) {
    private static final String HEADER = "stackctl-archive 1";
    private static final Pattern MODE = Pattern.compile("1?[0-7]{1,3}");
    private static final Pattern SIZE = Pattern.compile("[0-9]{1,9}");
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final int OCTAL = 8;
    private static final int ESCAPE_DIGITS = 4;

    public Manifest {
        entries = List.copyOf(entries);
    }

    /** The regular files, in the order in which their contents are stored. */
    public List<ArchiveEntry.Regular> files() {
        return entries.stream()
                .filter(ArchiveEntry.Regular.class::isInstance)
                .map(ArchiveEntry.Regular.class::cast)
                .toList();
    }

    public String text() {
        var text = new StringBuilder(HEADER).append('\n');
        for (var entry : entries) {
            var line = switch (entry) {
                case ArchiveEntry.Directory(var path, int mode) ->
                    "directory " + escaped(path) + " " + Integer.toOctalString(mode);
                case ArchiveEntry.Regular(var path, int mode, int size, var digest) ->
                    "file " + escaped(path) + " " + Integer.toOctalString(mode) + " " + size + " " + digest;
                case ArchiveEntry.Link(var path, var target) -> "link " + escaped(path) + " " + escaped(target);
            };
            text.append(line).append('\n');
        }
        return text.append('\n').toString();
    }

    /** Reads the manifest at the start of an archive, and checks that unpacking it writes only below the root and within the limits. */
    public static Manifest read(byte[] archive) throws InvalidArchive {
        var entries = new ArrayList<ArchiveEntry>();
        var line = new StringBuilder();
        int start = HEADER.length() + 1;
        for (int i = 0; i < start; i++) {
            if (i >= archive.length || archive[i] != (i < HEADER.length() ? HEADER.charAt(i) : '\n')) {
                throw new InvalidArchive("it has an unknown format");
            }
        }
        for (int i = start; i < archive.length && i < ArchiveLimits.STACK_BYTES; i++) {
            if (archive[i] != '\n') {
                line.append((char) archive[i]);
            } else if (line.isEmpty()) {
                return validate(entries, i + 1);
            } else if (entries.size() == ArchiveLimits.ENTRIES) {
                throw new InvalidArchive("it has more than " + ArchiveLimits.ENTRIES + " entries");
            } else {
                entries.add(entry(line.toString().split(" ", 6)));
                line.setLength(0);
            }
        }
        throw damaged();
    }

    private static ArchiveEntry entry(String[] fields) throws InvalidArchive {
        if (fields[0].equals("directory") && fields.length == 3) {
            return new ArchiveEntry.Directory(unescaped(fields[1]), mode(fields[2]));
        }
        if (fields[0].equals("file") && fields.length == 5) {
            int size = Integer.parseInt(matching(SIZE, fields[3]));
            return new ArchiveEntry.Regular(unescaped(fields[1]), mode(fields[2]), size, matching(DIGEST, fields[4]));
        }
        if (fields[0].equals("link") && fields.length == 3) {
            return new ArchiveEntry.Link(unescaped(fields[1]), unescaped(fields[2]));
        }
        throw new InvalidArchive("it has an entry that is not a file, directory or symbolic link");
    }

    private static Manifest validate(List<ArchiveEntry> entries, int length) throws InvalidArchive {
        var paths = new TreeSet<String>();
        var directories = new TreeSet<String>();
        long bytes = 0;
        for (var entry : entries) {
            boolean hasValidPath =
                    paths.isEmpty() ? entry.path().equals(ArchiveEntry.ROOT) : hasParentIn(directories, entry.path());
            if (!hasValidPath || !paths.add(entry.path())) {
                throw new InvalidArchive(
                        "the entry " + entry.path() + " is repeated or outside the archive's directories");
            }
            switch (entry) {
                case ArchiveEntry.Directory directory -> directories.add(directory.path());
                case ArchiveEntry.Regular file -> bytes += file.size();
                case ArchiveEntry.Link link -> {
                    if (!link.staysInside()) {
                        throw new InvalidArchive("the link " + link.path() + " leaves the archive");
                    }
                }
            }
        }
        if (bytes > ArchiveLimits.STORED_BYTES) {
            throw new InvalidArchive("its files are larger than " + (ArchiveLimits.STORED_BYTES >> 20) + " MiB");
        }
        var manifest = new Manifest(entries);
        // The text must be canonical, because its length gives the offset of the file contents.
        if (entries.isEmpty() || manifest.text().length() != length) {
            throw damaged();
        }
        return manifest;
    }

    private static boolean hasParentIn(TreeSet<String> directories, String path) {
        int slash = path.lastIndexOf('/');
        return slash > 0
                && directories.contains(path.substring(0, slash))
                && !List.of("", ".", "..").contains(path.substring(slash + 1));
    }

    private static int mode(String text) throws InvalidArchive {
        return Integer.parseInt(matching(MODE, text), OCTAL);
    }

    private static String matching(Pattern pattern, String text) throws InvalidArchive {
        if (!pattern.matcher(text).matches()) {
            throw damaged();
        }
        return text;
    }

    private static String escaped(String path) {
        var text = new StringBuilder();
        for (int i = 0; i < path.length(); i++) {
            char c = path.charAt(i);
            if (c > ' ' && c <= '~' && c != '%') {
                text.append(c);
            } else {
                text.append('%').append(HexFormat.of().toHexDigits(c));
            }
        }
        return text.toString();
    }

    private static String unescaped(String text) throws InvalidArchive {
        var path = new StringBuilder();
        int next = 0;
        while (next < text.length()) {
            char c = text.charAt(next++);
            if (c == '%') {
                try {
                    c = (char) HexFormat.fromHexDigits(text, next, next + ESCAPE_DIGITS);
                } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
                    throw damaged();
                }
                next += ESCAPE_DIGITS;
            }
            if (c == 0 || path.length() == ArchiveLimits.PATH_LENGTH) {
                throw damaged();
            }
            path.append(c);
        }
        return path.toString();
    }

    private static InvalidArchive damaged() {
        return new InvalidArchive("its table of contents is damaged");
    }
}
