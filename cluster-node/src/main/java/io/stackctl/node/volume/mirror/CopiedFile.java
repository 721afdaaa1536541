package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.ContentChecksum;
import io.stackctl.node.volume.files.ContentChecksum.Content;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import java.io.IOException;
import java.nio.file.Path;

/** A regular file in a mirror or a synced copy. {@code key} is the hash of its path, and {@code prefix} the path of its directory. */
record CopiedFile(OpenFile directory, String prefix, String name, long key, FileStatus status) {
    interface Visitor {
        void visit(CopiedFile file) throws IOException, InterruptedException;
    }

    static void forEach(Path directory, Visitor visitor) throws IOException, InterruptedException {
        try (var libc = new Libc();
                var root = OpenFile.root(libc, directory)) {
            forEach(root, "", Mirror.ROOT_KEY, visitor);
        }
    }

    private static void forEach(OpenFile directory, String prefix, long directoryKey, Visitor visitor)
            throws IOException, InterruptedException {
        directory.forEachName(name -> {
            long key = MirrorIndex.key(directoryKey, name);
            FileStatus status = directory
                    .status(name)
                    .orElseThrow(() -> new CopyFailure("another process is deleting the local copy"));
            if (status.isRegular()) {
                visitor.visit(new CopiedFile(directory, prefix, name, key, status));
            } else if (status.isDirectory()) {
                try (var child = directory.subdirectory(name)) {
                    forEach(child, prefix + name + "/", key, visitor);
                }
            }
        });
    }

    Content readContent() throws IOException, InterruptedException {
        try (var file = directory.openForReading(name)) {
            return ContentChecksum.read(file);
        }
    }

    String printablePath() {
        return Libc.decode(prefix + name).replaceAll("\\p{Cntrl}", "?");
    }
}
