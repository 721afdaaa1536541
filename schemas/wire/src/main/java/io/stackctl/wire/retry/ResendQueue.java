package io.stackctl.wire.retry;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps messages, numbered from 1, until the receiver acknowledges them, so that a new stream can repeat them. Thread-safe. */
public final class ResendQueue<T> {
    /** A receiver acknowledges each message whose number is a multiple of this. Part of the protocol. */
    public static final int ACKNOWLEDGMENT_INTERVAL = 16;

    /** The maximum number of unacknowledged messages. Part of the protocol. */
    public static final int CAPACITY = 80;

    /** The rest of the capacity is for urgent messages. */
    private static final int WINDOW = 64;

    private final List<T> messages = new ArrayList<>();
    private long acknowledged;
    private boolean closed;

    /** Blocks while the receiver is behind. Returns false, and discards the message, if the queue is closed. */
    public synchronized boolean add(T message) throws InterruptedException {
        while (messages.size() >= WINDOW) {
            wait();
        }
        return addUrgent(message);
    }

    /** Never blocks. Returns false if the queue is closed or full. */
    public synchronized boolean addUrgent(T message) {
        if (closed || messages.size() >= CAPACITY) {
            return false;
        }
        messages.add(message);
        notifyAll();
        return true;
    }

    /** A message and its number. */
    public record Numbered<T>(long number, T message) {}

    /** Waits for the first unacknowledged message after {@code number}; empty if the queue is closed. */
    public synchronized Optional<Numbered<T>> awaitAfter(long number) throws InterruptedException {
        while (!closed) {
            long index = Math.max(0, number - acknowledged);
            if (index < messages.size()) {
                return Optional.of(new Numbered<>(acknowledged + index + 1, messages.get((int) index)));
            }
            wait();
        }
        return Optional.empty();
    }

    /** Discards the messages up to {@code number}. Returns false, and changes nothing, if the queue cannot continue from there. */
    public synchronized boolean acknowledge(long number) {
        if (closed || number < acknowledged || number > acknowledged + messages.size()) {
            return false;
        }
        messages.subList(0, (int) (number - acknowledged)).clear();
        acknowledged = number;
        notifyAll();
        return true;
    }

    public synchronized void close() {
        closed = true;
        messages.clear();
        notifyAll();
    }
}
