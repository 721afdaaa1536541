package io.stackctl.cli.commands.stack;

import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** A pause that Enter ends early. It polls, because a blocked read would outlast the pause and take later input. */
final class EnterPause {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private EnterPause() {}

    /**
     * Input from before {@code announce} is no response: it neither ends the pause nor is consumed, because it may be
     * the shell's next command.
     *
     * @param in a terminal, which makes input available only in whole lines
     * @return whether Enter ended the pause
     */
    static boolean await(InputStream in, Duration length, Runnable announce) throws IOException, InterruptedException {
        int typedAhead = in.available();
        announce.run();
        var deadline = Deadline.after(length);
        while (in.available() <= typedAhead) {
            if (deadline.hasExpired()) {
                return false;
            }
            Thread.sleep(deadline.atMost(POLL_INTERVAL));
        }
        if (typedAhead == 0) {
            var _ = in.read(new byte[in.available()]);
        }
        return true;
    }
}
