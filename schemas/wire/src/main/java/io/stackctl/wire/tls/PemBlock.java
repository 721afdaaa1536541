package io.stackctl.wire.tls;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A PEM block. Text outside blocks is ignored.
 *
 * @param base64 the content, which may be secret
 */
public record PemBlock(String label, String base64) {
    public static final String CERTIFICATE = "CERTIFICATE";
    public static final String KEY = "PRIVATE KEY";

    private static final int COLUMNS = 64;
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----\\s+([A-Za-z0-9+/=\\s]*?)-----END \\1-----");

    /** Returns the blocks of a text, in order. */
    public static List<PemBlock> read(String text) {
        return BLOCK.matcher(text)
                .results()
                .map(block -> new PemBlock(block.group(1), block.group(2)))
                .toList();
    }

    /**
     * Returns the decoded content.
     *
     * @throws IllegalArgumentException if the content is not valid base64
     */
    public byte[] bytes() {
        return Base64.getMimeDecoder().decode(base64);
    }

    /** Writes a block exactly as Go does, because the digest in a join token covers these bytes. */
    public static String write(String label, byte[] bytes) {
        var encoder = Base64.getMimeEncoder(COLUMNS, "\n".getBytes(StandardCharsets.US_ASCII));
        return "-----BEGIN " + label + "-----\n" + encoder.encodeToString(bytes) + "\n-----END " + label + "-----\n";
    }

    /** Omits the content, which may be secret. */
    @Override
    public String toString() {
        return "PemBlock[" + label + "]";
    }
}
