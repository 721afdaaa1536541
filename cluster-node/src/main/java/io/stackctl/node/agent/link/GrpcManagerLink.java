package io.stackctl.node.agent.link;

import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.node.limits.Limits;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import io.stackctl.wire.proto.ProblemKind;
import io.stackctl.wire.proto.PublishLogsReply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A {@link ManagerLink} over gRPC. */
public final class GrpcManagerLink implements ManagerLink {
    private final ManagerChannels channels;
    private final Consumer<String> onDuplicate;

    /** Creates a link to a single manager. The caller owns the channel. */
    public GrpcManagerLink(Supplier<? extends Channel> channel) {
        this(ManagerChannels.fixed(channel));
    }

    public GrpcManagerLink(ManagerChannels channels) {
        this(channels, _ -> {});
    }

    /** {@code onDuplicate} receives the leader's message if another host is connected with this node's identity. */
    public GrpcManagerLink(ManagerChannels channels, Consumer<String> onDuplicate) {
        this.channels = channels;
        this.onDuplicate = onDuplicate;
    }

    @Override
    public Session open() {
        var activity = new InboundActivityTracer();
        var stub = AgentsGrpc.newBlockingV2Stub(channels.current()).withInterceptors(activity);
        return new GrpcSession(stub.session(), activity);
    }

    @Override
    public LogSink publishLogs() {
        return new GrpcLogSink(AgentsGrpc.newBlockingV2Stub(channels.current()).publishLogs());
    }

    @Override
    public CommandStream openCommand() {
        return new GrpcCommandStream(
                AgentsGrpc.newBlockingV2Stub(channels.current()).publishCommand());
    }

    @Override
    public Optional<Supplier<Channel>> channel() {
        return Optional.of(channels::current);
    }

    /** Returns the leader's address if the manager that was called is not the leader and knows the address. */
    private static Optional<String> leader(StatusException failure) {
        return detail(failure, ProblemKind.PROBLEM_KIND_NOT_THE_LEADER);
    }

    private static Optional<String> detail(StatusException failure, ProblemKind kind) {
        return Optional.ofNullable(failure.getTrailers())
                .flatMap(trailers -> Optional.ofNullable(trailers.get(ProblemTrailer.KEY)))
                .filter(problem -> problem.getKind() == kind)
                .flatMap(problem -> problem.getDetailsList().stream().findFirst());
    }

    /**
     * If the failure reports that this node was removed, returns the precedence (rank by recency) of the cluster state
     * that removed it. The report can only come from a manager, because the channel accepts no other certificate.
     */
    private static Optional<Long> removalPrecedence(StatusException failure) {
        return detail(failure, ProblemKind.PROBLEM_KIND_NODE_REMOVED)
                .filter(number -> number.matches("[1-9][0-9]{0,17}"))
                .map(Long::parseLong);
    }

    private static LinkBroken toLinkBroken(StatusException failure) {
        var status = failure.getStatus();
        var description = status.getDescription();
        return new LinkBroken(
                status.getCode() + (description == null ? "" : ": " + description),
                failure,
                removalPrecedence(failure));
    }

    private final class GrpcSession implements Session {
        private final BlockingClientCall<AgentMessage, ManagerMessage> call;
        private final InboundActivityTracer activity;

        /** How long the manager may send nothing before it counts as lost. */
        private volatile Duration timeout = Limits.MIN_MANAGER_TIMEOUT;

        private volatile boolean welcomeReceived;

        GrpcSession(BlockingClientCall<AgentMessage, ManagerMessage> call, InboundActivityTracer activity) {
            this.call = call;
            this.activity = activity;
        }

        @Override
        public void send(AgentMessage message) throws LinkBroken, InterruptedException {
            var limit = message.hasHello() ? AgentLimits.MANAGER_DIAL_TIMEOUT : timeout;
            try {
                if (!call.write(message, limit.toMillis(), TimeUnit.MILLISECONDS)) {
                    channels.failed(Optional.empty());
                    throw new LinkBroken("the session has ended");
                }
            } catch (TimeoutException timedOut) {
                channels.failed(Optional.empty());
                throw new LinkBroken("timed out sending to the manager", timedOut);
            } catch (IllegalStateException cancelled) {
                // The session's other thread has closed it.
                throw new LinkBroken("the session has ended", cancelled);
            } catch (StatusException failure) {
                // A send can also detect a dead manager. Report the failure, so that this manager is not redialed
                // forever.
                throw handleFailure(failure);
            }
        }

        @Override
        public Optional<ManagerMessage> receive() throws LinkBroken, InterruptedException {
            var wait = timeout;
            while (true) {
                try {
                    var message = Optional.ofNullable(call.read(wait.toNanos(), TimeUnit.NANOSECONDS));
                    message.ifPresent(this::updateTimeout);
                    return message;
                } catch (TimeoutException timedOut) {
                    // On a slow link, a partly received message counts as a sign of life while bytes keep arriving.
                    wait = timeout.minus(activity.idleTime());
                    if (!wait.isPositive()) {
                        channels.failed(Optional.empty());
                        throw new LinkBroken("timed out waiting for a message from the manager", timedOut);
                    }
                } catch (StatusException failure) {
                    throw handleFailure(failure);
                }
            }
        }

        private void updateTimeout(ManagerMessage message) {
            welcomeReceived = true;
            long millis = Math.max(
                    message.getWelcome().getHeartbeatMillis(),
                    message.getMembership().getHeartbeatMillis());
            if (millis > 0) {
                var missed = Duration.ofMillis(millis).multipliedBy(Limits.MAX_MISSED_HEARTBEATS);
                timeout = Collections.max(List.of(missed, Limits.MIN_MANAGER_TIMEOUT));
            }
        }

        private LinkBroken handleFailure(StatusException failure) {
            if (failure.getStatus().getCode() == Status.Code.ALREADY_EXISTS) {
                onDuplicate.accept(String.valueOf(failure.getStatus().getDescription()));
            }
            if (!welcomeReceived && failure.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                channels.declined(leader(failure));
            } else {
                channels.failed(leader(failure));
            }
            return toLinkBroken(failure);
        }

        @Override
        public void membershipReceived(MembershipUpdate membership) {
            channels.membershipReceived(membership);
        }

        @Override
        public void markOutdated() {
            channels.failed(Optional.empty());
        }

        @Override
        public void finish() {
            call.halfClose();
        }

        @Override
        public void close() {
            call.cancel("the agent closed the session", null);
        }
    }

    private record GrpcLogSink(BlockingClientCall<LogChunk, PublishLogsReply> call) implements LogSink {
        @Override
        public boolean send(LogChunk chunk) throws LinkBroken, InterruptedException {
            try {
                return call.write(chunk);
            } catch (StatusException failure) {
                throw toLinkBroken(failure);
            }
        }

        @Override
        public void finish() throws LinkBroken, InterruptedException {
            call.halfClose();
            try {
                var _ = Optional.ofNullable(call.read());
            } catch (StatusException failure) {
                throw toLinkBroken(failure);
            }
        }

        @Override
        public void close() {
            call.cancel("the agent closed the stream", null);
        }
    }

    private record GrpcCommandStream(BlockingClientCall<ExecOutput, ExecInput> call) implements CommandStream {
        @Override
        public boolean send(ExecOutput output) throws LinkBroken, InterruptedException {
            try {
                return call.write(output);
            } catch (StatusException failure) {
                throw toLinkBroken(failure);
            }
        }

        @Override
        public Optional<ExecInput> receive() throws LinkBroken, InterruptedException {
            try {
                return Optional.ofNullable(call.read());
            } catch (StatusException failure) {
                throw toLinkBroken(failure);
            }
        }

        @Override
        public void finish() {
            call.halfClose();
        }

        @Override
        public void close() {
            call.cancel("the command has ended", null);
        }
    }
}
