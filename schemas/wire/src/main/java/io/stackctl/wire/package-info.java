/**
 * The protobuf messages for specs, cluster state and protocols, and the codecs that convert between them and the domain
 * records. No other package uses both representations. Each codec has {@code toMessage} and {@code fromMessage}; {@link
 * io.stackctl.wire.TransactionCodec} covers the most types.
 *
 * <p>Decoding is strict: anything unknown is rejected with {@link io.stackctl.wire.DecodeException}, because a silently
 * dropped value would be lost from a spec or make the managers' states diverge. Only the CLI skips that check, when it
 * reads responses with {@link io.stackctl.wire.ResponseCodec}.
 */
@NullMarked
package io.stackctl.wire;

import org.jspecify.annotations.NullMarked;
