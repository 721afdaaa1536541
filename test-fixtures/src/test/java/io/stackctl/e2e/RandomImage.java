package io.stackctl.e2e;

import io.stackctl.cli.client.ImageClient;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ImageConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** An image of random layers, for uploads without an engine. The same seed gives the same layer. */
final class RandomImage implements ImageClient.Source {
    static final int LAYER_BYTES = 2 << 20;

    private final Map<String, byte[]> blobs = new HashMap<>();
    private final ImageConfig config;
    private Optional<Interruption> interruption = Optional.empty();

    /** Runs in the middle of an upload. */
    interface Interruption {
        void run() throws IOException;
    }

    RandomImage(int... seeds) throws DecodeException {
        var layers = new ArrayList<String>();
        for (int seed : seeds) {
            var content = new byte[LAYER_BYTES];
            new Random(seed).nextBytes(content);
            layers.add(add(content));
        }
        var ids = layers.stream().map(layer -> "\"sha256:" + layer + "\"").collect(Collectors.joining(","));
        var json = "{\"os\":\"linux\",\"architecture\":\"amd64\",\"rootfs\":{\"diff_ids\":[%s]}}"
                .formatted(ids)
                .getBytes(StandardCharsets.UTF_8);
        add(json);
        config = ImageConfig.parse(json);
    }

    private String add(byte[] content) {
        blobs.put(ImageConfig.digestOf(content), content);
        return ImageConfig.digestOf(content);
    }

    ImageConfig config() {
        return config;
    }

    String top() {
        return config.layers().getLast();
    }

    /** Runs the action once, when half of the top layer has been sent. */
    void interrupt(Interruption action) {
        interruption = Optional.of(action);
    }

    @Override
    public void prepare(List<String> digests) {}

    @Override
    public long minSize(String digest) {
        return content(digest).length;
    }

    @Override
    public InputStream open(String digest) {
        var content = content(digest);
        if (!digest.equals(top()) || interruption.isEmpty()) {
            return new ByteArrayInputStream(content);
        }
        var action = interruption.orElseThrow();
        interruption = Optional.empty();
        int half = content.length / 2;
        // A sequence closes each stream when it reaches its end.
        var first = new ByteArrayInputStream(content, 0, half) {
            @Override
            public void close() throws IOException {
                action.run();
            }
        };
        return new SequenceInputStream(first, new ByteArrayInputStream(content, half, half));
    }

    @Override
    public void onReplicationProgress(long bytes, long total) {}

    byte[] content(String digest) {
        return Objects.requireNonNull(blobs.get(digest));
    }
}
