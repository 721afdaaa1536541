package io.stackctl.node.backup.restic;

import io.stackctl.node.io.ChildProcess;
import io.stackctl.node.volume.files.SupervisedWork;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ResticAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * Runs one restic command.
 *
 * @param stallTimeout how long restic may make no progress
 * @param launcher a wrapper command that runs its remaining arguments; empty for none
 * @param input the text that restic reads from stdin
 * @param persistentCache empty for a temporary cache
 * @param progress receives the number of bytes processed so far
 */
record ResticProcess(
        ResticAccess access,
        Duration stallTimeout,
        Path directory,
        List<String> launcher,
        String input,
        Optional<Path> persistentCache,
        LongConsumer progress) {
    /**
     * Passes the location and passphrase through stdin. Java encodes the environment in the locale's character set,
     * which would silently alter a passphrase. Restic can need gigabytes, so its OOM score makes the kernel kill it
     * before a service.
     */
    private static final String SCRIPT = """
    echo 500 2>/dev/null >/proc/self/oom_score_adj
    IFS= read -r RESTIC_REPOSITORY && IFS= read -r RESTIC_PASSWORD || exit
    export RESTIC_REPOSITORY RESTIC_PASSWORD
    exec restic ${CERTIFICATE:+--cacert=/dev/fd/3} "$@" 3<<END
    $CERTIFICATE
    END
    """;

    /**
     * Matches a failed attempt to open the repository. Restic is stopped after a few of them, because 0.17 and later
     * would retry for 15 minutes.
     */
    private static final Pattern OPEN_RETRY = Pattern.compile("Stat\\(<config/[0-9]*>\\) returned error");

    private static final int MAX_OPEN_ATTEMPTS = 3;

    /** Restic 0.14 retries every read of a missing or truncated pack, for most of a minute each. */
    private static final Pattern LOST_PACK = Pattern.compile(
            "(?m)^(pack [0-9a-f]+: (does not exist|unexpected file size)|Load\\(<data/.*(no such file|does not exist))");

    interface Parser<T> {
        T read(InputStream output) throws IOException;
    }

    record Exit<T>(T output, ChildProcess.Result result) {}

    ResticProcess(ResticAccess access, Duration stallTimeout) {
        this(access, stallTimeout, Path.of("/"), List.of(), "", Optional.empty(), _ -> {});
    }

    ResticProcess in(Path otherDirectory, List<String> otherLauncher) {
        return new ResticProcess(access, stallTimeout, otherDirectory, otherLauncher, input, persistentCache, progress);
    }

    ResticProcess withInput(String text) {
        return new ResticProcess(access, stallTimeout, directory, launcher, text, persistentCache, progress);
    }

    ResticProcess withCache(Path cache) {
        return new ResticProcess(access, stallTimeout, directory, launcher, input, Optional.of(cache), progress);
    }

    ResticProcess withProgress(LongConsumer listener) {
        return new ResticProcess(access, stallTimeout, directory, launcher, input, persistentCache, listener);
    }

    static String text(InputStream output) throws IOException {
        var text = new String(output.readNBytes(ResticLimits.MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
        output.transferTo(OutputStream.nullOutputStream());
        return text;
    }

    /** Returns the output of a command that has to succeed. */
    String run(String... arguments) throws IOException, InterruptedException {
        return requireSuccess(attempt(List.of(arguments), ResticProcess::text));
    }

    /**
     * Also checks the error output, because some restic versions exit with 0 although they could not list or remove
     * snapshots.
     */
    <T> T requireSuccess(Exit<T> exit) throws ResticFailure {
        if (exit.result().code() != 0
                || exit.result()
                        .messages()
                        .lines()
                        .anyMatch(line ->
                                line.startsWith("could not load snapshots") || line.startsWith("unable to remove "))) {
            throw ResticFailure.of(access, exit.result());
        }
        return exit.output();
    }

    <T> Exit<T> attempt(List<String> arguments, Parser<T> parser) throws IOException, InterruptedException {
        AccessRules.validate(access);
        try (var cache = ResticCache.open(access, arguments.getFirst(), persistentCache)) {
            return execute(arguments, parser, cache);
        }
    }

    private <T> Exit<T> execute(List<String> arguments, Parser<T> parser, ResticCache cache)
            throws IOException, InterruptedException {
        String subcommand = arguments.getFirst();
        var command = new ArrayList<>(launcher);
        command.addAll(List.of("sh", "-c", SCRIPT, "restic", cache.option()));
        command.addAll(arguments);
        try (var restic = ChildProcess.startTiedToThread(command, directory, environment(subcommand))) {
            try (var stdin = restic.input()) {
                stdin.write(String.join("\n", AccessRules.location(access), access.getPassword(), input)
                        .getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // The process has exited; its result reports why.
            }
            var stall = new StallCheck(restic.process(), stallTimeout);
            var deadline = SupervisedWork.deadline(
                    ResticLimits.COMMAND_TIMEOUT,
                    "restic did not finish in " + ResticLimits.COMMAND_TIMEOUT.toHours() + " hours");
            return SupervisedWork.call(
                    () -> new Exit<>(
                            parser.read(
                                    subcommand.equals("backup") ? stall.ignoring(restic.output()) : restic.output()),
                            restic.await()),
                    () -> {
                        deadline.run();
                        requireResponse(restic, stall);
                        requireNoLostPack(subcommand, restic);
                        reportProgress(subcommand, restic.process());
                    },
                    () -> stop(restic.process()));
        }
    }

    private void requireResponse(ChildProcess restic, StallCheck stall) throws ResticFailure {
        String errors = restic.diagnosticOutput();
        if (OPEN_RETRY.matcher(errors).results().count() >= MAX_OPEN_ATTEMPTS) {
            throw ResticFailure.of(access, new ChildProcess.Result(1, errors));
        }
        if (stall.isStalled()) {
            throw ResticFailure.of(access, new ChildProcess.Result(1, errors + "Fatal: it does not respond"));
        }
    }

    /** Ends a verification whose result is already known. */
    private void requireNoLostPack(String subcommand, ChildProcess restic) throws ResticFailure {
        boolean verifies = subcommand.equals("check") || subcommand.equals("dump");
        String errors = restic.diagnosticOutput();
        if (verifies && LOST_PACK.matcher(errors).find()) {
            throw ResticFailure.of(access, new ChildProcess.Result(1, errors));
        }
    }

    /** Restic 0.14 prints no byte count for these commands, so the kernel's count serves as an estimate. */
    private void reportProgress(String subcommand, Process restic) {
        try {
            switch (subcommand) {
                case "restore", "dump" -> progress.accept(StallCheck.ioBytes(restic, "wchar"));
                case "check", "prune" -> progress.accept(StallCheck.ioBytes(restic, "rchar"));
                default -> {}
            }
        } catch (IOException _) {
            // The process has ended, or the kernel has no I/O accounting.
        }
    }

    private Map<String, String> environment(String subcommand) {
        var variables = Pairs.fromMessages(access.getEnvironmentList());
        if (subcommand.equals("backup")) {
            variables.put("RESTIC_PROGRESS_FPS", "0.5");
        }
        variables.put("RESTIC_KEY_HINT", access.getKeyId());
        variables.put("CERTIFICATE", access.getCaCertificate());
        // ssh and rclone read their configuration from HOME.
        variables.put("HOME", System.getProperty("user.home"));
        Optional.ofNullable(System.getenv("TMPDIR")).ifPresent(path -> variables.put("TMPDIR", path));
        return variables;
    }

    /**
     * Sends SIGINT through the shell, because restic 0.14 removes its lock only on that signal and Java cannot send it.
     */
    private static void stop(Process restic) {
        if (!restic.isAlive()) {
            return;
        }
        try (var _ = ChildProcess.start(List.of("sh", "-c", "kill -INT " + restic.pid()))) {
            restic.onExit()
                    .completeOnTimeout(restic, ResticLimits.STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (IOException _) {
            // Restic is killed below, and leaves a stale repository lock.
        }
        restic.destroyForcibly();
    }
}
