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
    private static final int NAME = 1;
    private static final int POST = 3;
    private static final int PATH = 4;
    private static final int HTTP = 6;
    private static final int OK = 8;
    private static final int CONTENT_TYPE = 31;

    private static final int FROM_TABLE = 0x80;
    private static final int HUFFMAN = 0x80;

    /** A dynamic table size update to zero. */
    private static final int NO_TABLE = 0x20;

    // Prefix lengths of HPACK integers, in bits.
    private static final int LITERAL_BITS = 4;
    private static final int TEXT_BITS = 7;

    private HeaderBlock() {}

    static byte[] of(String path, Metadata headers) {
        var out = new ByteArrayOutputStream();
        out.write(FROM_TABLE | POST);
        out.write(FROM_TABLE | HTTP);
        out.write(PATH);
        put(out, ascii(path));
        out.write(NAME);
        put(out, ascii(AUTHORITY));
        put(out, ascii("content-type"), ascii("application/grpc"));
        put(out, ascii("te"), ascii("trailers"));
        var own = InternalMetadata.serialize(headers);
        for (int at = 0; at < own.length; at += 2) {
            var name = new String(own[at], StandardCharsets.ISO_8859_1);
            boolean binary = name.endsWith(BINARY);
            put(out, own[at], binary ? Base64.getEncoder().withoutPadding().encode(own[at + 1]) : own[at + 1]);
        }
        return out.toByteArray();
    }

    /** @param roomBytes the maximum total size of names and values */
    static Metadata read(byte[] block, int roomBytes) throws IOException {
        try {
            var plain = plain(ByteBuffer.wrap(block));
            return plain.isPresent() ? plain.get() : any(block, roomBytes);
        } catch (Http2Exception | IllegalArgumentException | BufferUnderflowException notRead) {
            throw new IOException("cannot decode the response headers", notRead);
        }
    }

    /** Returns empty if the block uses an encoding that this class does not support. */
    private static Optional<Metadata> plain(ByteBuffer in) {
        var headers = new Metadata();
        while (in.hasRemaining()) {
            int first = in.get() & 0xff;
            if (first == (FROM_TABLE | OK) || first == NO_TABLE) {
                continue;
            }
            int place = first < 1 << LITERAL_BITS ? number(in, first, LITERAL_BITS) : -1;
            if (place != 0 && place != CONTENT_TYPE) {
                return Optional.empty();
            }
            var name = place == CONTENT_TYPE ? Optional.of("content-type") : string(in);
            var value = name.isPresent() ? string(in) : Optional.<String>empty();
            if (value.isEmpty()) {
                return Optional.empty();
            }
            add(headers, name.get(), value.get());
        }
        return Optional.of(headers);
    }

    /** Returns empty for a Huffman-coded string. */
    private static Optional<String> string(ByteBuffer in) {
        int first = in.get() & 0xff;
        if (first >= HUFFMAN) {
            return Optional.empty();
        }
        int length = number(in, first, TEXT_BITS);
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
    private static int number(ByteBuffer in, int first, int bits) {
        int most = (1 << bits) - 1;
        int number = first & most;
        if (number < most) {
            return number;
        }
        for (int shift = 0; shift <= 21; shift += 7) {
            int more = in.get() & 0xff;
            number += (more & 0x7f) << shift;
            if (more < 0x80) {
                return number;
            }
        }
        throw new BufferUnderflowException();
    }

    private static Metadata any(byte[] block, int roomBytes) throws Http2Exception {
        var headers = new Metadata();
        new DefaultHttp2HeadersDecoder(false, roomBytes)
                .decodeHeaders(1, Unpooled.wrappedBuffer(block))
                .forEach(header -> add(
                        headers, header.getKey().toString(), header.getValue().toString()));
        return headers;
    }

    private static void add(Metadata headers, String name, String value) {
        if (name.endsWith(BINARY)) {
            // One header may hold several comma-separated values.
            for (String one : value.split(",", -1)) {
                headers.put(
                        Metadata.Key.of(name, Metadata.BINARY_BYTE_MARSHALLER),
                        Base64.getDecoder().decode(one.strip()));
            }
        } else if (!name.startsWith(":")) {
            headers.put(text(name), value);
        }
    }

    private static Metadata.Key<String> text(String name) {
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
        int most = (1 << TEXT_BITS) - 1;
        out.write(Math.min(bytes.length, most));
        if (bytes.length >= most) {
            int rest = bytes.length - most;
            for (; rest >= 0x80; rest >>= 7) {
                out.write((rest & 0x7f) | 0x80);
            }
            out.write(rest);
        }
        out.writeBytes(bytes);
    }
}
