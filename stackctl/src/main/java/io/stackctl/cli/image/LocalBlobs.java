package io.stackctl.cli.image;

import io.stackctl.cli.client.ImageClient;
import io.stackctl.cli.transfer.TransferLine;
import io.stackctl.spec.Platform;
import io.stackctl.text.ImageName;
import io.stackctl.wire.ImageConfig;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/**
 * Supplies the blobs (configs and layers) of an image to upload, from one image in the local engine for each platform.
 */
final class LocalBlobs implements ImageClient.Source, Closeable {
    private final String name;
    private final TransferLine progress;
    private final LocalImage.Needs needs;
    private final List<LocalImage> images = new ArrayList<>();
    private final List<ImageConfig> configs = new ArrayList<>();
    private final Map<String, LocalImage> imagesByDigest = new HashMap<>();
    private final Map<String, SavedImage> prepared = new HashMap<>();
    private long totalBytes;
    private long bytesRead;
    private boolean replicating;

    LocalBlobs(String name, TransferLine progress, LocalImage.Needs needs) {
        this.needs = needs;
        this.name = name;
        this.progress = progress;
    }

    void add(LocalEngine engine, String localName, NodePlatforms nodes) throws IOException, InterruptedException {
        int firstNew = images.size();
        var reader = new LocalImage.Reader(engine, ImageName.isId(localName) ? name : localName, progress, needs);
        LocalImage.find(reader, localName, nodes, images);
        var platforms = new HashSet<Platform>();
        for (var image : images.subList(firstNew, images.size())) {
            var config = image.config();
            // The engine may choose the same platform for two nodes, or two variants that the cluster cannot tell
            // apart.
            if (platforms.add(config.platform())) {
                configs.add(config);
                imagesByDigest.put(config.digest(), image);
                config.layers().forEach(layer -> imagesByDigest.putIfAbsent(layer, image));
            }
        }
    }

    List<ImageConfig> configs() {
        return List.copyOf(configs);
    }

    @Override
    public void prepare(List<String> digests) throws IOException, InterruptedException {
        totalBytes = 0;
        bytesRead = 0;
        for (var digest : digests) {
            var image = find(imagesByDigest, digest);
            var saved = image.savedImage(digests.stream()
                    .filter(other -> image.equals(imagesByDigest.get(other)))
                    .toList());
            prepared.put(digest, saved);
            totalBytes += saved.size(digest);
        }
        replicating = false;
        progress.stepIfSlow("Uploading image " + name);
    }

    @Override
    public long minSize(String digest) throws IOException {
        return find(prepared, digest).size(digest);
    }

    @Override
    public InputStream open(String digest) throws IOException {
        return find(prepared, digest).open(digest, bytes -> {
            bytesRead += bytes;
            progress.reportBytesCopied(bytesRead, totalBytes);
        });
    }

    @Override
    public void onReplicationProgress(long bytes, long size) {
        if (!replicating) {
            replicating = true;
            progress.step("Waiting for a majority of managers to store image " + name);
        }
        progress.reportBytesCopied(bytes, size);
    }

    private static <T> T find(Map<String, T> byDigest, String digest) throws IOException {
        var found = byDigest.get(digest);
        if (found == null) {
            throw new IOException("the manager asked for a layer that the image does not have");
        }
        return found;
    }

    @Override
    public void close() throws IOException {
        for (var image : images) {
            image.close();
        }
    }
}
