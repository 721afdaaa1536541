package io.stackctl.node.volume.files;

import io.stackctl.node.volume.files.ContentChecksum.Content;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares the members of an archive with the files in a directory that nothing writes to. */
final class ArchiveComparison {
    private static final int MAX_DIFFERENCES = 100_000;
    private static final int MAX_LINK_DEPTH = 8;
    private static final HexFormat URI_ESCAPES = HexFormat.of().withPrefix("%");

    private final Path root;
    private final ComparisonProgress progress;

    /** The expected contents of the files that differ. A later member of the same name may still explain them. */
    private final TreeMap<Path, Content> differences = new TreeMap<>();

    ArchiveComparison(Path root, ComparisonProgress progress) {
        this.root = root;
        this.progress = progress;
    }

    void compare(ArchiveMember member) throws IOException {
        progress.advanced();
        Path file = locate(member.name());
        Optional<Content> expected =
                member.hardLinkTo().isEmpty() ? member.contents() : linkedContents(file, locate(member.hardLinkTo()));
        differences.remove(file);
        if (expected.isPresent() && !expected.equals(ContentChecksum.read(file, progress))) {
            differences.put(file, expected.get());
        }
        if (differences.size() > MAX_DIFFERENCES) {
            requireEqual();
        }
    }

    void requireEqual() throws IOException {
        if (!differences.isEmpty()) {
            throw new IOException(
                    "the contents of " + root.relativize(differences.firstKey())
                            + " on disk differ from those in the archive, so no volume was changed; try again, and check the node's disk and its tar program if this persists");
        }
    }

    /** Empty if the comparison of the original has covered the link. */
    private Optional<Content> linkedContents(Path link, Path original) throws IOException {
        if (differences.containsKey(original)) {
            return Optional.of(differences.get(original));
        }
        return inode(link).equals(inode(original)) ? Optional.empty() : ContentChecksum.read(original, progress);
    }

    private static Map<String, Object> inode(Path file) throws IOException {
        return Files.readAttributes(file, "unix:dev,ino", LinkOption.NOFOLLOW_LINKS);
    }

    private Path locate(String name) throws IOException {
        Path path = root;
        for (String part : name.split("/", -1)) {
            if (part.equals("..")) {
                // Tar drops everything up to here from the target of a hard link.
                path = root;
            } else if (!part.isEmpty() && !part.equals(".")) {
                // Only a URI can express a name that is not valid in the locale's encoding.
                var uri = URI.create("file:///" + URI_ESCAPES.formatHex(part.getBytes(StandardCharsets.ISO_8859_1)));
                path = follow(path, 0).resolve(Path.of(uri).getName(0));
            }
        }
        return path;
    }

    /** Like tar, follows only links that lead downward, so that an archive cannot have the host's files read. */
    private Path follow(Path directory, int depth) throws IOException {
        if (directory.equals(root) || !Files.isSymbolicLink(directory)) {
            return directory;
        }
        Path target = Files.readSymbolicLink(directory);
        Path path = directory.resolveSibling("");
        if (target.isAbsolute()
                || ("/" + target + "/").contains("/../")
                || depth == MAX_LINK_DEPTH
                || !Files.isDirectory(directory)) {
            throw new IOException(
                    "cannot verify the archive: it has files below the symbolic link " + root.relativize(directory));
        }
        for (Path part : target.normalize()) {
            path = follow(path.resolve(part), depth + 1);
        }
        return path;
    }
}
