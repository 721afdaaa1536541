package io.stackctl.cli.client;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** Tells from the progress of a move whether it is safe to send it again. */
final class MoveWatch implements VolumeClient.Progress {
    /** After a longer silence, as on a suspended laptop, the client may have missed the commit and later moves. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(10);

    private final VolumeClient.Progress progress;
    private final InstantSource clock;
    private Instant lastMessage;
    private boolean committed;

    MoveWatch(VolumeClient.Progress progress, InstantSource clock) {
        this.progress = progress;
        this.clock = clock;
        this.lastMessage = clock.instant();
    }

    boolean mayBeCommitted() {
        return committed || clock.instant().isAfter(lastMessage.plus(MAX_SILENCE));
    }

    /** A message that waited in a buffer during the silence proves nothing about the time since. */
    private void noteMessage() {
        if (!mayBeCommitted()) {
            lastMessage = clock.instant();
        }
    }

    @Override
    public void step(String text) {
        noteMessage();
        progress.step(text);
    }

    @Override
    public void warning(String text) {
        noteMessage();
        progress.warning(text);
    }

    @Override
    public void copied(long bytes, long expected) {
        noteMessage();
        progress.copied(bytes, expected);
    }

    @Override
    public void committed(String text) {
        committed = true;
        progress.committed(text);
    }
}
