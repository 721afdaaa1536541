package io.stackctl.node.volume.files;

import io.stackctl.node.volume.files.ContentChecksum.Content;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * What an archive says about one name. Names hold one byte in each character.
 *
 * @param hardLinkTo empty unless the member is another name of an earlier one
 * @param contents present for a regular file
 */
record ArchiveMember(String name, String hardLinkTo, Optional<Content> contents) {
    void write(DataOutputStream output) throws IOException {
        output.writeUTF(name);
        output.writeUTF(hardLinkTo);
        output.writeBoolean(contents.isPresent());
        if (contents.isPresent()) {
            output.writeLong(contents.get().checksum());
            output.writeLong(contents.get().zeroTail());
        }
    }

    static ArchiveMember read(DataInputStream input) throws IOException {
        return new ArchiveMember(
                input.readUTF(),
                input.readUTF(),
                input.readBoolean() ? Optional.of(new Content(input.readLong(), input.readLong())) : Optional.empty());
    }
}
