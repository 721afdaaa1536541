package io.stackctl.cli.binds;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.wire.StoredArchive;
import java.util.Optional;

/**
 * An entry of the deployed archive that a new archive takes over.
 *
 * @param content empty unless the entry is a regular file
 * @param largeUpload present if the entry is part of a large upload, whose contents a client cannot read
 */
record KeptFile(ArchiveEntry entry, Bytes content, Optional<StoredArchive> largeUpload) {
    KeptFile at(String path) {
        ArchiveEntry moved = switch (entry) {
            case ArchiveEntry.Directory directory -> new ArchiveEntry.Directory(path, directory.mode());
            case ArchiveEntry.Link link -> new ArchiveEntry.Link(path, link.target());
            case ArchiveEntry.Regular file -> new ArchiveEntry.Regular(path, file.mode(), file.size(), file.digest());
        };
        return new KeptFile(moved, content, largeUpload);
    }
}
