package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.LoggedLine;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.format.Feature;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Follows a one-off task through its log, for daemons that cannot attach. A log takes no input and holds only text. */
final class LoggedRun {
    private static final char REPLACEMENT_CHARACTER = 0xFFFD;

    private final ProcessStreams streams;
    private final Node oldNode;
    private boolean outputDamaged;

    LoggedRun(ProcessStreams streams, Node oldNode) {
        this.streams = streams;
        this.oldNode = oldNode;
    }

    /** The format is 0 until a node has described itself. */
    static boolean isTooOld(Node node) {
        int format = node.description().maxLogFormat();
        return format > 0 && !Feature.ATTACHED_RUNS.existsIn(format);
    }

    static CommandException unsupported(Node node, String consequence) {
        return CommandException.error(describe(node) + ", so " + consequence + "; upgrade it, or use stackctl exec -i");
    }

    private static String describe(Node node) {
        return "the daemon on node " + node.description().hostname() + " is too old to attach to a one-off task";
    }

    int follow(ClusterClient client, String service, RunWatch watch)
            throws CommandException, ClusterException, InterruptedException {
        watch.warn(describe(oldNode)
                + "; the command gets no input, and its output is read from its log as lines of text");
        var request =
                new Requests.Logs("", List.of(service), true, Optional.empty(), Optional.empty(), Optional.empty());
        Optional<Task> finished = Optional.empty();
        try (var feed = client.logs(request, watch::warn)) {
            while (finished.isEmpty()) {
                var line = feed.next(Limits.TASK_POLL_INTERVAL);
                if (line.isPresent()) {
                    print(line.get());
                } else {
                    finished = watch.poll().filter(OneOffTask::isFinished);
                }
            }
            feed.finish();
            for (var line = feed.next(); line.isPresent(); line = feed.next()) {
                print(line.get());
            }
        }
        int code = watch.outcome(finished.get());
        if (code == 0 && outputDamaged) {
            throw unsupported(oldNode, "the command's binary output is corrupt");
        }
        if (code == 0 && losesInput(streams)) {
            throw unsupported(oldNode, "the command ran without its input");
        }
        return code;
    }

    /** A shared pipe may belong to a loop in the calling script. */
    static boolean losesInput(ProcessStreams streams) {
        return streams.input() && streams.source() != InputSource.SHARED_PIPE && streams.hasPendingInput();
    }

    private void print(LoggedLine line) {
        Terminal terminal = streams.terminal();
        byte[] bytes = line.text().toArray();
        if (!line.stderr() && !terminal.outIsTerminal()) {
            String text = new String(bytes, StandardCharsets.UTF_8);
            outputDamaged |= text.indexOf(REPLACEMENT_CHARACTER) >= 0 || text.indexOf(0) >= 0;
        }
        var stream = line.stderr() ? terminal.err() : terminal.out();
        stream.writeBytes(bytes);
        stream.print('\n');
        stream.flush();
    }
}
