package io.stackctl.node.engineapi.calls;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.StatusException;
import io.stackctl.cluster.Bytes;
import io.stackctl.node.engineapi.swarm.ApiException;
import io.stackctl.node.engineapi.swarm.Logs;
import io.stackctl.wire.LogMarks;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.LogOptions;
import io.stackctl.wire.proto.LogsRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Optional;

/** Reads logs through the leader. */
public final class ControlLogs implements Logs {
    private final Channel daemon;

    public ControlLogs(Channel daemon) {
        this.daemon = daemon;
    }

    @Override
    public Optional<String> read(LogRequestOptions requested, Reader reader)
            throws ApiException, IOException, InterruptedException {
        var options = LogOptions.newBuilder()
                .setFollow(requested.follow())
                .setStdout(requested.stdout())
                .setStderr(requested.stderr())
                .setDetails(requested.details())
                .setTail(requested.tail().orElse(LogMarks.ALL));
        requested.since().ifPresent(since -> options.setSince(Nanos.of(since)));
        var warnings = new ArrayList<String>();
        var call = ControlGrpc.newBlockingV2Stub(daemon)
                .logs(LogsRequest.newBuilder()
                        .addTargets(requested.target())
                        .setOptions(options)
                        .build());
        try {
            for (var line = call.read(); line != null; line = call.read()) {
                if (line.getWarning().isEmpty()) {
                    reader.line(line(line));
                } else {
                    warnings.add(line.getWarning());
                }
            }
        } catch (StatusException refused) {
            throw Refusals.of(refused.getStatus().asRuntimeException());
        } finally {
            call.cancel("the log request has ended", null);
        }
        return warnings.isEmpty()
                ? Optional.empty()
                : Optional.of("incomplete log stream: " + String.join("; ", warnings));
    }

    private static Line line(LogLine line) {
        var text = line.getCarriageReturn() ? line.getText().concat(ByteString.copyFromUtf8("\r")) : line.getText();
        return new Line(
                line.getTaskId(),
                line.getServiceId(),
                line.getNodeId(),
                Nanos.instant(line.getNanos()),
                line.getStderr(),
                Bytes.of(text.toByteArray()),
                line.getAttributes());
    }
}
