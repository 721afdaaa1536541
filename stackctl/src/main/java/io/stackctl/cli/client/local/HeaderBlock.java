package io.stackctl.cli.client.local;

import io.grpc.InternalMetadata;
import io.grpc.Metadata;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Encodes and decodes HPACK header blocks. This class decodes what the daemon usually sends. Anything else, such as a
 * long Huffman-coded string, goes to Netty's decoder, which is slow to load.
 */
final class HeaderBlock {
    /** A placeholder authority, since the socket's path already identifies the server. */
    static final String AUTHORITY = "localhost";

    private static final String BINARY = Metadata.BINARY_HEADER_SUFFIX;

    // Indexes in the HPACK static table.
    private static final int AUTHORITY_INDEX = 1;
    private static final int POST = 3;
    private static final int PATH = 4;
    private static final int HTTP = 6;
    private static final int OK = 8;
    private static final int CONTENT_TYPE = 31;

    private static final int INDEXED = 0x80;
    private static final int HUFFMAN = 0x80;

    /** A dynamic table size update to zero. */
    private static final int NO_TABLE = 0x20;

    // Prefix lengths of HPACK integers, in bits.
    private static final int LITERAL_BITS = 4;
    private static final int STRING_LENGTH_BITS = 7;

    private HeaderBlock() {}

    static byte[] encode(String path, Metadata headers) {
        var out = new ByteArrayOutputStream();
        out.write(INDEXED | POST);
        out.write(INDEXED | HTTP);
        out.write(PATH);
        put(out, ascii(path));
        out.write(AUTHORITY_INDEX);
        put(out, ascii(AUTHORITY));
        put(out, ascii("content-type"), ascii("application/grpc"));
        put(out, ascii("te"), ascii("trailers"));
        var serialized = InternalMetadata.serialize(headers);
        for (int i = 0; i < serialized.length; i += 2) {
            var name = new String(serialized[i], StandardCharsets.ISO_8859_1);
            boolean binary = name.endsWith(BINARY);
            put(
                    out,
                    serialized[i],
                    binary ? Base64.getEncoder().withoutPadding().encode(serialized[i + 1]) : serialized[i + 1]);
        }
        return out.toByteArray();
    }

    /** @param maxBytes the maximum total size of names and values */
    static Metadata decode(byte[] block, int maxBytes) throws IOException {
        try {
            var decoded = decodeSimple(ByteBuffer.wrap(block));
            return decoded.isPresent() ? decoded.get() : decodeWithNetty(block, maxBytes);
        } catch (Http2Exception | IllegalArgumentException | BufferUnderflowException malformed) {
            throw new IOException("cannot decode the response headers", malformed);
        }
    }

    /** Returns empty if the block uses an encoding that this class does not support. */
    private static Optional<Metadata> decodeSimple(ByteBuffer in) {
        var headers = new Metadata();
        while (in.hasRemaining()) {
            int first = in.get() & 0xff;
            if (first == (INDEXED | OK) || first == NO_TABLE) {
                continue;
            }
            int nameIndex = first < 1 << LITERAL_BITS ? readInteger(in, first, LITERAL_BITS) : -1;
            if (nameIndex != 0 && nameIndex != CONTENT_TYPE) {
                return Optional.empty();
            }
            var name = nameIndex == CONTENT_TYPE ? Optional.of("content-type") : readString(in);
            var value = name.isPresent() ? readString(in) : Optional.<String>empty();
            if (value.isEmpty()) {
                return Optional.empty();
            }
            add(headers, name.get(), value.get());
        }
        return Optional.of(headers);
    }

    /** Returns empty for a Huffman-coded string. */
    private static Optional<String> readString(ByteBuffer in) {
        int first = in.get() & 0xff;
        if (first >= HUFFMAN) {
            return Optional.empty();
        }
        int length = readInteger(in, first, STRING_LENGTH_BITS);
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        var bytes = new byte[length];
        in.get(bytes);
        return Optional.of(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /**
     * Decodes an HPACK integer. A value that fills its prefix continues in the following bytes, seven bits per byte.
     */
    private static int readInteger(ByteBuffer in, int first, int bits) {
        int maxPrefix = (1 << bits) - 1;
        int number = first & maxPrefix;
        if (number < maxPrefix) {
            return number;
        }
        for (int shift = 0; shift <= 21; shift += 7) {
            int nextByte = in.get() & 0xff;
            number += (nextByte & 0x7f) << shift;
            if (nextByte < 0x80) {
                return number;
            }
        }
        throw new BufferUnderflowException();
    }

    private static Metadata decodeWithNetty(byte[] block, int maxBytes) throws Http2Exception {
        var headers = new Metadata();
        new DefaultHttp2HeadersDecoder(false, maxBytes)
                .decodeHeaders(1, Unpooled.wrappedBuffer(block))
                .forEach(header -> add(
                        headers, header.getKey().toString(), header.getValue().toString()));
        return headers;
    }

    private static void add(Metadata headers, String name, String value) {
        if (name.endsWith(BINARY)) {
            // One header may hold several comma-separated values.
            for (String item : value.split(",", -1)) {
                headers.put(
                        Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER),
                        Base64.getDecoder().decode(item.strip()));
            }
        } else if (!name.startsWith(":")) {
            headers.put(asciiKey(name), value);
        }
    }

    private static Metadata.Key<String> asciiKey(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void put(ByteArrayOutputStream out, byte[] name, byte[] value) {
        out.write(0);
        put(out, name);
        put(out, value);
    }

    private static void put(ByteArrayOutputStream out, byte[] bytes) {
        int maxPrefix = (1 << STRING_LENGTH_BITS) - 1;
        out.write(Math.min(bytes.length, maxPrefix));
        if (bytes.length >= maxPrefix) {
            int rest = bytes.length - maxPrefix;
            for (; rest >= 0x80; rest >>= 7) {
                out.write((rest & 0x7f) | 0x80);
            }
            out.write(rest);
        }
        out.writeBytes(bytes);
    }
}
