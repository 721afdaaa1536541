package io.stackctl.node.docker.network;

import io.stackctl.cluster.NetworkId;
import io.stackctl.text.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Derives the interface names of a network, which are the same on every node. */
public final class Bridge {
    /** The number of hash bytes that fit, in hex, after the prefix of a 15-character interface name. */
    private static final int HASH_BYTES = 6;

    private Bridge() {}

    /** Returns the name of the bridge that the network's containers attach to. */
    public static String name(NetworkId network) {
        return "br-" + hash(network);
    }

    /** Returns a hash of the network ID for use in interface names. */
    public static String hash(NetworkId network) {
        var hash = Sha256.of(network.value().getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(hash, 0, HASH_BYTES);
    }
}
