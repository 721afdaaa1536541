package io.stackctl.wire;

import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;

/**
 * Which fields a client knows: those of the log's formats up to the one that it says. Managers leave out others.
 */
public final class ReaderFormat {
    /** Of clients that say nothing, as those of before. */
    private static final int FIRST = 1;

    /** What this program knows: {@link FieldFormats#newest}, written down, for working it out takes longer than many commands. */
    static final int NEWEST = 6;

    private static final Metadata.Key<String> KEY =
            Metadata.Key.of("stackctl-reads-format", Metadata.ASCII_STRING_MARSHALLER);

    private ReaderFormat() {}

    /** For the channel of a client that knows what this program knows. */
    public static ClientInterceptor told() {
        var headers = new Metadata();
        headers.put(KEY, Integer.toString(NEWEST));
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** For a call that is passed on: the answer is for its first caller. */
    public static void passOn(Metadata asked, Metadata passed) {
        Optional.ofNullable(asked.get(KEY)).ifPresent(said -> passed.put(KEY, said));
    }

    /** What the caller of a call knows, by its headers. */
    public static int of(Metadata headers) {
        var said = headers.get(KEY);
        return said != null && said.matches("[1-9]\\d{0,8}") ? Integer.parseInt(said) : FIRST;
    }
}
