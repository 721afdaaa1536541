package io.stackctl.cli.binds;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ImageClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.transfer.TransferLine;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.text.ByteSizes;
import io.stackctl.wire.StoredArchive;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * A bind mount source whose contents are uploaded to the managers' image store. The contents are not buffered, but read
 * from the project's files again during the upload.
 */
public record LargeUpload(String name, StoredArchive archive, StoredArchive.Sources sources) {
    /** Sends the layers that the managers lack. */
    public void send(CommandContext context, ClusterClient client, String stack, boolean quiet)
            throws CommandException, ClusterException, InterruptedException {
        try (var progress = new TransferLine(context, quiet)) {
            var upload =
                    new ImageClient.Upload(stack, ArchiveConfigs.IMAGE_NAME, false, List.of(archive.image()), false);
            var sent = client.images().push(upload, blobs(progress));
            sent.warnings().forEach(warning -> progress.printNotice("warning: " + warning));
            progress.step("Files of " + name + ": sent " + ByteSizes.rounded(sent.bytes(), 1));
        } catch (IOException failure) {
            throw CommandException.error(
                    "cannot upload " + name + ": " + FileErrors.reason(failure) + "; no service was changed");
        }
    }

    private ImageClient.Source blobs(TransferLine progress) {
        var layers = archive.image().layers();
        return new ImageClient.Source() {
            private long total;
            private long openedBytes;

            @Override
            public void prepare(List<String> digests) {
                total = digests.stream().mapToLong(this::minSize).sum();
                openedBytes = 0;
                progress.step("Uploading the files of " + name);
            }

            @Override
            public long minSize(String digest) {
                int layer = layers.indexOf(digest);
                return layer < 0 ? archive.json().length : archive.size(layer);
            }

            @Override
            public InputStream open(String digest) {
                progress.reportBytesCopied(openedBytes, total);
                openedBytes += minSize(digest);
                int layer = layers.indexOf(digest);
                return layer < 0 ? new ByteArrayInputStream(archive.json()) : archive.layer(layer, sources);
            }

            @Override
            public void onReplicationProgress(long bytes, long size) {
                progress.reportBytesCopied(bytes, size);
            }
        };
    }
}
