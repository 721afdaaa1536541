package io.stackctl.node.agent.task;

import io.stackctl.rollout.Thresholds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Remembers which published ports a task has opened, and which of them it does not serve steadily. Not thread-safe. */
final class PortHistory {
    /** A port stays in here, because a program closes its ports when it stops. */
    private final Set<Integer> opened = new TreeSet<>();

    private final Set<Integer> unsteady = new TreeSet<>();

    /** The ports that were checked before and found closed. Only these are known to have opened late. */
    private final Set<Integer> seenClosed = new TreeSet<>();

    private Optional<Duration> startupEnd = Optional.empty();

    private final Set<Integer> earlyUnpublished = new TreeSet<>();
    private Optional<Duration> unpublishedStartupEnd = Optional.empty();
    private boolean unpublishedStartupIsOver;

    /** {@code startupLimit} is how long the program may take to open its first port. */
    void record(Set<Integer> published, Set<Integer> listening, Duration uptime, Duration startupLimit) {
        Duration end = startupEnd.orElse(uptime.plus(startupLimit));
        boolean isLate = uptime.compareTo(end) > 0;
        boolean hadPort = !opened.isEmpty();
        for (int port : published) {
            if (!listening.contains(port)) {
                seenClosed.add(port);
            } else if (opened.add(port) && isLate && seenClosed.contains(port)) {
                unsteady.add(port);
            }
        }
        // A program that closes all its ports is stopping or reloading.
        if (!listening.isEmpty()) {
            opened.stream().filter(port -> !listening.contains(port)).forEach(unsteady::add);
        }
        boolean openedFirstPort = !hadPort && !opened.isEmpty() && !isLate;
        startupEnd = Optional.of(openedFirstPort ? uptime.plus(Thresholds.LISTEN_WAIT) : end);
        List.of(opened, unsteady, seenClosed).forEach(ports -> ports.retainAll(published));
        recordUnpublished(listening, uptime, openedFirstPort);
    }

    /** Checks are far apart, so a port is known to be late only if a check after the startup did not find it. */
    private void recordUnpublished(Set<Integer> listening, Duration uptime, boolean openedFirstPort) {
        if (openedFirstPort || unpublishedStartupEnd.isEmpty()) {
            unpublishedStartupEnd = Optional.of(uptime.plus(Thresholds.LISTEN_WAIT));
            unpublishedStartupIsOver = false;
        }
        if (!unpublishedStartupIsOver) {
            earlyUnpublished.clear();
            earlyUnpublished.addAll(listening);
            unpublishedStartupIsOver = uptime.compareTo(unpublishedStartupEnd.orElseThrow()) > 0;
        }
    }

    /** Whether a port that is open but not published came after the startup. */
    boolean cameLate(int unpublishedPort) {
        return !earlyUnpublished.contains(unpublishedPort);
    }

    /** Takes over what was reported before the daemon restarted. */
    void restoreUnsteady(List<Integer> ports) {
        unsteady.addAll(ports);
    }

    Set<Integer> opened() {
        return opened;
    }

    Set<Integer> unsteady() {
        return unsteady;
    }
}
