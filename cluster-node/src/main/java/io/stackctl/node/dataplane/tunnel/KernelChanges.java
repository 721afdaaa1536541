package io.stackctl.node.dataplane.tunnel;

import io.stackctl.node.io.NetlinkMessages;
import io.stackctl.node.io.NetlinkSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.IntStream;

/** Tells whether a part of the kernel's network settings has changed, at a far lower cost than listing it. Not thread-safe. */
interface KernelChanges {
    /** Returns a number that differs from the last one if the settings may have changed since. */
    long version() throws IOException;

    /** The nftables rules, including those of iptables-nft. The kernel counts their transactions. */
    final class OfRules implements KernelChanges {
        private static final int GET_GENERATION = 0xa10;
        private static final int GENERATION_ID = 1;

        @Override
        public long version() throws IOException {
            try (var socket = new NetlinkSocket(NetlinkSocket.NETFILTER)) {
                var response = socket.exchange(NetlinkMessages.request(GET_GENERATION, 0, 0, 0, new byte[0]));
                Optional<ByteBuffer> id = response.isLast()
                        ? Optional.empty()
                        : NetlinkMessages.find(response.attributes(), GENERATION_ID);
                return id.orElseThrow(() -> new IOException("the kernel does not count nftables transactions"))
                        .getInt(0);
            }
        }
    }

    /** Interfaces, addresses, routes and routing rules. The kernel announces each change of them. */
    final class OfRouting implements KernelChanges, AutoCloseable {
        /** The RTNLGRP numbers of links; IPv4 and IPv6 addresses, routes, rules and settings; and next hops. */
        private static final int GROUPS = IntStream.of(1, 5, 7, 8, 24, 9, 11, 19, 25, 32)
                .map(group -> 1 << (group - 1))
                .sum();

        private Optional<NetlinkSocket> subscription = Optional.empty();
        private long version;

        @Override
        public long version() throws IOException {
            if (subscription.filter(NetlinkSocket::isQuiet).isEmpty()) {
                // A new socket discards all waiting notifications at once.
                close();
                version++;
                var socket = new NetlinkSocket(NetlinkSocket.ROUTE);
                try {
                    socket.subscribe(GROUPS);
                } catch (IOException refused) {
                    socket.close();
                    throw refused;
                }
                subscription = Optional.of(socket);
            }
            return version;
        }

        @Override
        public void close() {
            subscription.ifPresent(NetlinkSocket::close);
            subscription = Optional.empty();
        }
    }
}
