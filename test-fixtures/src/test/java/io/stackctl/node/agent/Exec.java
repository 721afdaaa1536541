package io.stackctl.node.agent;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.Frame;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs a shell script in a container. */
public final class Exec {
    private Exec() {}

    /** Waits for the script to exit, and returns its stdout and stderr. */
    public static String run(DockerClient client, String container, String script) {
        return run(client, container, script, Duration.ofSeconds(30));
    }

    public static String run(DockerClient client, String container, String script, Duration limit) {
        var exec = client.execCreateCmd(container)
                .withCmd("/bin/sh", "-c", script)
                .withAttachStdout(true)
                .withAttachStderr(true)
                .exec();
        var output = new StringBuilder();
        try {
            var ended = client.execStartCmd(exec.getId())
                    .exec(new ResultCallback.Adapter<Frame>() {
                        @Override
                        public void onNext(Frame frame) {
                            output.append(new String(frame.getPayload(), StandardCharsets.UTF_8));
                        }
                    })
                    .awaitCompletion(limit.toSeconds(), TimeUnit.SECONDS);
            if (!ended) {
                throw new AssertionError("the script timed out: " + script);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
        return output.toString();
    }
}
