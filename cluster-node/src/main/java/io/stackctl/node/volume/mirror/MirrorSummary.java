package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.node.volume.files.TreeDigest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Describes a mirror's files, from their metadata alone.
 *
 * @param digest equals {@link TreeDigest#value}, which takes several times as long to compute
 * @param bytes the total length of the files
 * @param diskBytes the allocated space, with hard links counted once
 * @param fingerprint changes if anything modifies the mirror
 * @param sparse whether a file has holes
 */
public record MirrorSummary(
        String digest, long bytes, long diskBytes, long fingerprint, long largestFile, boolean sparse) {
    public static MirrorSummary read(Path directory) throws IOException, InterruptedException {
        var walk = new Walk();
        try (var libc = new Libc();
                var root = OpenFile.root(libc, directory)) {
            walk.add("", root.status(), "");
            walk.addEntries(root, "");
        }
        return new MirrorSummary(
                walk.digest.value(),
                walk.digest.bytes(),
                walk.diskBytes,
                walk.fingerprint,
                walk.largestFile,
                walk.sparse);
    }

    private static final class Walk {
        private static final String URI_PUNCTUATION = "-_.!~*'():@&=+$,;";
        private static final HexFormat HEX = HexFormat.of().withUpperCase();

        private final TreeDigest digest = TreeDigest.empty();
        private long diskBytes;
        private long fingerprint;
        private long largestFile;
        private boolean sparse;

        void addEntries(OpenFile directory, String prefix) throws IOException, InterruptedException {
            directory.forEachName(name -> {
                FileStatus status = directory
                        .status(name)
                        .orElseThrow(() -> new CopyFailure("another process is deleting the local copy"));
                String path = prefix + uriEncode(name);
                add(path, status, status.isSymbolicLink() ? Libc.decode(directory.linkTarget(name)) : "");
                if (status.isDirectory()) {
                    try (var child = directory.subdirectory(name)) {
                        addEntries(child, path + "/");
                    }
                }
            });
        }

        void add(String path, FileStatus status, String linkTarget) {
            digest.add(
                    path,
                    status.mode(),
                    status.uid(),
                    status.gid(),
                    status.isRegular() ? status.size() : 0,
                    linkTarget);
            // A file with hard links has one more name, outside the tree.
            diskBytes += status.allocatedBytes() / (status.isRegular() ? Math.max(1, status.links() - 1) : 1);
            fingerprint += status.version();
            if (status.isRegular()) {
                largestFile = Math.max(largestFile, status.size());
                sparse |= status.allocatedBytes() < status.size();
            }
        }

        private static String uriEncode(String name) {
            var encoded = new StringBuilder();
            for (int i = 0; i < name.length(); i++) {
                char next = name.charAt(i);
                if ((next < 128 && Character.isLetterOrDigit(next)) || URI_PUNCTUATION.indexOf(next) >= 0) {
                    encoded.append(next);
                } else {
                    encoded.append('%').append(HEX.toHexDigits((byte) next));
                }
            }
            return encoded.toString();
        }
    }
}
