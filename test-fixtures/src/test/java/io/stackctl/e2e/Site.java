package io.stackctl.e2e;

import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A deployment that stores numbered records, and must survive the loss of any node in {@link SiteScenario}. */
interface Site {
    /** A client's connection. */
    interface Session {
        /** Returns once the record is committed. */
        void write(int record) throws IOException;

        /** Returns all records, one per line. */
        String read() throws IOException;
    }

    /** The period whose writes the cluster has announced as lost. */
    record Loss(Instant from, Instant until) {
        boolean covers(SiteClient.Write write) {
            return write.acknowledged().isAfter(from) && write.sent().isBefore(until);
        }
    }

    /** The site's column in the results. */
    String name();

    List<String> stacks();

    void deploy() throws IOException;

    /** The port that every node publishes. */
    int port();

    Session open(Socket socket) throws IOException;

    /** Waits until the site could lose any node, and returns the name of the node whose database accepts writes. */
    String awaitRedundancy();

    Optional<Loss> lastLoss(Member manager);
}
