package io.stackctl.yaml;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decodes bytes as UTF-8, or as UTF-16 if there is a byte order mark or exactly one of the first two bytes is zero. An
 * undecodable byte is reported with its position.
 */
public final class TextDecoder {
    private TextDecoder() {}

    public sealed interface Result {}

    /** The decoded text. It may contain secrets, so {@code toString} shows only the name. */
    public record Decoded(Source source, String text) implements Result {
        @Override
        public String toString() {
            return source.name();
        }
    }

    public record Undecodable(Source source, YamlProblem problem) implements Result {}

    public static Result decode(int ordinal, String name, byte[] bytes) {
        if (startsWith(bytes, 0xEF, 0xBB, 0xBF)) {
            return decode(ordinal, name, bytes, 3, StandardCharsets.UTF_8);
        }
        if (startsWith(bytes, 0xFF, 0xFE)) {
            return decode(ordinal, name, bytes, 2, StandardCharsets.UTF_16LE);
        }
        if (startsWith(bytes, 0xFE, 0xFF)) {
            return decode(ordinal, name, bytes, 2, StandardCharsets.UTF_16BE);
        }
        if (bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0)) {
            return decode(
                    ordinal, name, bytes, 0, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }
        return decode(ordinal, name, bytes, 0, StandardCharsets.UTF_8);
    }

    private static Result decode(int ordinal, String name, byte[] bytes, int bomLength, Charset charset) {
        ByteBuffer input = ByteBuffer.wrap(bytes, bomLength, bytes.length - bomLength);
        try {
            CharBuffer text = charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPORT)
                    .onUnmappableCharacter(CodingErrorAction.REPORT)
                    .decode(input);
            return new Decoded(Source.of(ordinal, name, text.toString()), text.toString());
        } catch (CharacterCodingException e) {
            return undecodable(ordinal, name, bytes, bomLength, input.position(), charset);
        }
    }

    private static Result undecodable(
            int ordinal, String name, byte[] bytes, int bomLength, int errorOffset, Charset charset) {
        String readable = new String(Arrays.copyOfRange(bytes, bomLength, errorOffset), charset);
        Source source = Source.of(ordinal, name, new String(bytes, bomLength, bytes.length - bomLength, charset));
        String message = String.format("byte 0x%02X is not valid %s", bytes[errorOffset] & 0xFF, charset.name());
        Span span = Spans.at(source, readable, readable.codePointCount(0, readable.length()));
        return new Undecodable(source, new YamlProblem(YamlProblem.Kind.ENCODING, message, span, Optional.empty()));
    }

    private static boolean startsWith(byte[] bytes, int... prefix) {
        if (bytes.length < prefix.length) {
            return false;
        }
        for (int i = 0; i < prefix.length; i++) {
            if ((bytes[i] & 0xFF) != prefix[i]) {
                return false;
            }
        }
        return true;
    }
}
