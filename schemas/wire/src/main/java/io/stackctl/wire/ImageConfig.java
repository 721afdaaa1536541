package io.stackctl.wire;

import io.stackctl.spec.Platform;
import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What clients and managers need from an OCI image config. Digests are hexadecimal, without the algorithm.
 *
 * @param digest the digest of the config itself, which is the same in every engine and image store
 * @param layers the digests of the uncompressed layers, from the bottom up
 */
public record ImageConfig(String digest, Platform platform, List<String> layers) {
    public static final int MAX_BYTES = 4 << 20;

    /** Well above the limit of about 125 layers that engines with the overlay2 driver support. */
    public static final int MAX_LAYERS = 256;

    public static final int MAX_PLATFORMS = 8;
    public static final String ALGORITHM = "sha256:";

    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final Pattern PLATFORM_PART = Pattern.compile("[a-z0-9_]{1,32}");

    public ImageConfig {
        layers = List.copyOf(layers);
    }

    public static ImageConfig parse(byte[] json) throws DecodeException {
        if (json.length > MAX_BYTES) {
            throw new DecodeException("the image's config exceeds " + (MAX_BYTES >> 20) + " MiB");
        }
        try {
            var config = JsonMapper.shared().readTree(json);
            var platform = new Platform(
                    config.path("os").asString(""), config.path("architecture").asString(""));
            if (!PLATFORM_PART.matcher(platform.os()).matches()
                    || !PLATFORM_PART.matcher(platform.architecture()).matches()) {
                throw new DecodeException("the image's config has no valid os and architecture");
            }
            var layers = new ArrayList<String>();
            for (var layer : config.path("rootfs").path("diff_ids")) {
                var id = layer.asString("");
                if (!id.startsWith(ALGORITHM) || !isDigest(id.substring(ALGORITHM.length()))) {
                    throw new DecodeException("the image's config lists a layer without a SHA-256 digest");
                }
                layers.add(id.substring(ALGORITHM.length()));
            }
            if (layers.size() > MAX_LAYERS) {
                throw new DecodeException("the image has more than " + MAX_LAYERS + " layers");
            }
            return new ImageConfig(digestOf(json), platform, layers);
        } catch (JacksonException invalid) {
            throw new DecodeException("the image's config is not valid JSON", invalid);
        }
    }

    /** Returns the ID of the image that consists of these configs, one for each platform. */
    public static String imageId(List<ImageConfig> configs) throws DecodeException {
        if (configs.isEmpty() || configs.size() > MAX_PLATFORMS) {
            throw new DecodeException("an image must have between 1 and " + MAX_PLATFORMS + " platforms");
        }
        if (configs.stream().map(ImageConfig::platform).distinct().count() < configs.size()) {
            throw new DecodeException("the images under one name must be for different platforms");
        }
        var digests = configs.stream().map(ImageConfig::digest).sorted().toList();
        return digests.size() == 1
                ? digests.getFirst()
                : digestOf(String.join(",", digests).getBytes(StandardCharsets.US_ASCII));
    }

    public static boolean isDigest(String text) {
        return DIGEST.matcher(text).matches();
    }

    public static String digestOf(byte[] bytes) {
        return Sha256.hex(bytes);
    }
}
