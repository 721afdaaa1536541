package io.stackctl.node.docker.engine;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.wire.process.Program;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Pauses containers, with a guard process that resumes them if the daemon does not. Used by one thread. */
final class GuardedPause implements ContainerRuntime.Pause {
    /**
     * Starts the guard's JVM unless the daemon writes "resumed" to standard input before the time limit. If the daemon
     * dies, that pipe closes and the guard starts early. The one-second delay lets the engine finish a pause that was
     * just requested. A JVM that fails is started again, because an update may be replacing the runtime's files.
     */
    static final String GUARD_SCRIPT = """
            trap '' HUP INT TERM
            [ "$(timeout -s KILL "$0" cat)" = resumed ] && exit
            for delay in 1 2 4 8 16 32; do sleep "$delay"; "$@" && exit; done
            """;

    private static final Duration GRACE = Duration.ofSeconds(5);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);
    private static final int GUARD_ATTEMPTS = 300;

    private final EngineHttp http;
    private final BackupPauses paused;
    private final Process guard;
    private final List<String> requested = new ArrayList<>();
    private boolean needsGuard;

    private GuardedPause(EngineHttp http, BackupPauses paused, Process guard) {
        this.http = http;
        this.paused = paused;
        this.guard = guard;
    }

    /** Pauses the containers, and records that in {@code paused}. */
    static GuardedPause begin(EngineHttp http, BackupPauses paused, List<String> containers, Duration limit)
            throws RuntimeFailure {
        var pause = new GuardedPause(http, paused, startGuard(http.address(), containers, limit));
        try {
            for (var container : containers) {
                paused.begin(
                        container,
                        http.call(
                                EngineCall.get("containers", container, "json").withTimeout(CALL_TIMEOUT)));
                pause.requested.add(container);
                http.call(EngineCall.post("containers", container, "pause").withTimeout(CALL_TIMEOUT));
            }
            return pause;
        } catch (RuntimeFailure failure) {
            // Without a response, the pause may still take effect later, so let the guard resume the containers.
            pause.needsGuard = failure.unreachable() || Thread.currentThread().isInterrupted();
            if (failure.kind() == RuntimeFailure.Kind.CONFLICT) {
                paused.end(pause.requested.removeLast());
            }
            pause.close();
            throw failure;
        }
    }

    private static Process startGuard(URI engine, List<String> containers, Duration limit) throws RuntimeFailure {
        try {
            // An installed daemon's class path refers to its jar through a file descriptor, which the guard does not
            // inherit, so resolve each entry to its real path.
            var classPath = new ArrayList<String>();
            for (var entry : System.getProperty("java.class.path").split(":", -1)) {
                classPath.add(new File(entry).getCanonicalPath());
            }
            var command = new ArrayList<>(List.of(
                    "setsid",
                    "sh",
                    "-c",
                    GUARD_SCRIPT,
                    Long.toString(limit.plus(GRACE).toSeconds()),
                    System.getProperty("java.home") + "/bin/java",
                    "-Xmx64m",
                    "-XX:+IgnoreUnrecognizedVMOptions",
                    "-XX:+UseSerialGC",
                    "--enable-native-access=ALL-UNNAMED",
                    "-cp",
                    String.join(":", classPath),
                    GuardedPause.class.getName(),
                    engine.toString()));
            command.addAll(containers);
            return new Program(command).allOutput(Redirect.DISCARD).start();
        } catch (IOException failure) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.REFUSED,
                    "cannot start the watchdog process that resumes paused containers: " + failure.getMessage());
        }
    }

    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        for (var container : requested) {
            needsGuard |= !resume(http, container);
            paused.end(container);
        }
        requested.clear();
        try (var pipe = guard.getOutputStream()) {
            if (!needsGuard) {
                pipe.write("resumed".getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException _) {
            // The guard has ended already.
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether the container is known to be no longer paused. */
    private static boolean resume(EngineHttp http, String container) {
        try {
            if (http.find(EngineCall.get("containers", container, "json").withTimeout(CALL_TIMEOUT))
                    .filter(json -> json.path("State").path("Paused").asBoolean(false))
                    .isPresent()) {
                http.call(EngineCall.post("containers", container, "unpause").withTimeout(CALL_TIMEOUT));
            }
            return true;
        } catch (RuntimeFailure _) {
            return false;
        }
    }

    /**
     * The entry point of the guard process, which resumes the containers. Its arguments are the engine's address and
     * the containers.
     */
    public static void main(String[] arguments) throws InterruptedException {
        var containers = new ArrayList<>(List.of(arguments));
        try (var http = new EngineHttp(URI.create(containers.removeFirst()))) {
            for (int attempt = 0; attempt < GUARD_ATTEMPTS && !containers.isEmpty(); attempt++) {
                containers.removeIf(container -> resume(http, container));
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }
}
