package io.stackctl.cli.client;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Identifies the requests of one command, which share their registry lookups. It is created on first use. */
final class CommandId {
    private @Nullable String value;

    synchronized String value() {
        if (value == null) {
            value = UUID.randomUUID().toString();
        }
        return value;
    }

    synchronized void renew() {
        value = null;
    }
}
