package io.stackctl.wire.tls;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Recognizes PEM in the forms in which CI systems store it: as it is, with escaped line breaks, or in base64. */
public final class PemText {
    private static final String BEGIN = "-----BEGIN ";

    private PemText() {}

    /** Returns the plain PEM; empty if the value is something else, such as a path. */
    public static Optional<String> decode(String value) {
        var text = value.replace("\\r", "").replace("\\n", "\n");
        if (text.contains(BEGIN)) {
            return Optional.of(text);
        }
        var digits = text.replaceAll("[\\s=\"']", "");
        // A truncated value can end in a single digit, which the decoder rejects.
        int length = digits.length() % 4 == 1 ? digits.length() - 1 : digits.length();
        try {
            var decoded = new String(Base64.getDecoder().decode(digits.substring(0, length)), StandardCharsets.UTF_8);
            return decoded.contains(BEGIN) ? Optional.of(decoded) : Optional.empty();
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }
}
