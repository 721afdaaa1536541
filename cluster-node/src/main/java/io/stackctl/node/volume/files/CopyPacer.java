package io.stackctl.node.volume.files;

import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/*
 * Thread priorities would not help, because containers have cgroups of their own. The kernel counts the time in which
 * any process waits for a CPU or a disk, so the copy rests for that time, and runs at full speed on an idle host.
 */
/** Lets a background copy yield to the services. It takes at most twice as long. */
public final class CopyPacer {
    static final Duration SLICE = Duration.ofMillis(50);

    private static final ThreadLocal<Optional<CopyPacer>> CURRENT = ThreadLocal.withInitial(Optional::empty);
    private static final Pattern WAIT_MICROS = Pattern.compile("some .* total=([0-9]{1,18})");

    private final Path pressure;
    private Deadline slice = Deadline.after(SLICE);
    private Duration waitedBefore;

    CopyPacer(Path pressure) {
        this.pressure = pressure;
        this.waitedBefore = totalWait();
    }

    /** Paces only the calling thread, and so not the pass during which containers are paused. */
    public static <T> T run(boolean background, SupervisedWork.Work<T> work)
            throws IOException, RuntimeFailure, InterruptedException {
        CURRENT.set(background ? Optional.of(new CopyPacer(Path.of("/proc/pressure"))) : Optional.empty());
        try {
            return work.run();
        } finally {
            CURRENT.remove();
        }
    }

    public static boolean isActive() {
        return CURRENT.get().isPresent();
    }

    public static void beforeRead() throws InterruptedException {
        CopyPacer pacer = CURRENT.get().orElse(null);
        if (pacer == null || !pacer.slice.hasExpired()) {
            return;
        }
        TimeUnit.NANOSECONDS.sleep(pacer.rest().toNanos());
        pacer.waitedBefore = pacer.totalWait();
        pacer.slice = Deadline.after(SLICE);
    }

    Duration rest() {
        return Duration.ofNanos(Math.clamp(totalWait().minus(waitedBefore).toNanos(), 0, SLICE.toNanos()));
    }

    private Duration totalWait() {
        return waitFor("cpu").plus(waitFor("io"));
    }

    /** Zero if the kernel does not count. */
    private Duration waitFor(String resource) {
        try {
            Matcher total = WAIT_MICROS.matcher(Files.readString(pressure.resolve(resource)));
            return total.find() ? Duration.of(Long.parseLong(total.group(1)), ChronoUnit.MICROS) : Duration.ZERO;
        } catch (IOException _) {
            return Duration.ZERO;
        }
    }
}
