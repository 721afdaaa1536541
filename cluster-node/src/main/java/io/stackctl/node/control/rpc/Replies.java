package io.stackctl.node.control.rpc;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.control.containment.Bug;
import io.stackctl.node.control.loop.LoopLimits;
import io.stackctl.node.control.loop.Outcome;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.metrics.Activity;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.ProblemTrailer;
import io.stackctl.wire.ViolationCodec;
import io.stackctl.wire.proto.Problem;
import io.stackctl.wire.proto.ProblemKind;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the outcomes of requests into gRPC responses and errors. */
public final class Replies {
    private static final Logger LOG = LoggerFactory.getLogger(Replies.class);

    /** Work that produces a response or fails with a gRPC status. */
    public interface Work<R> {
        R run() throws StatusException, DecodeException, InterruptedException;
    }

    private Replies() {}

    /** Runs the work on the caller's (virtual) thread and responds with its result. */
    public static <R> void respond(StreamObserver<R> observer, Work<R> work) {
        R reply;
        try {
            reply = work.run();
        } catch (StatusException e) {
            observer.onError(e);
            return;
        } catch (DecodeException e) {
            observer.onError(
                    Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asException());
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            observer.onError(
                    Status.UNAVAILABLE.withDescription("the daemon is stopping").asException());
            return;
        } catch (RuntimeException | StackOverflowError | AssertionError | LinkageError thrown) {
            observer.onError(internal(Bug.of(thrown)));
            return;
        }
        observer.onNext(reply);
        observer.onCompleted();
    }

    /** Logs a bug that a call hit outside the control loop, and returns the error for its client. */
    public static StatusException internal(Bug bug) {
        LOG.error("internal error while {}: {}", Activity.REQUEST.description(), bug.cause(), bug.trace());
        return Status.INTERNAL.withDescription(bug.clientMessage()).asException();
    }

    /** Returns the message that a user sees when the CLI's retries did not establish the outcome of a request. */
    public static String unknownOutcome(String reason) {
        return "the outcome of this request is unknown (" + reason
                + "): check whether it was applied, and run it again if not";
    }

    /** Waits for the outcome from the control loop. */
    public static <T> T await(CompletableFuture<Outcome<T>> outcome) throws StatusException, InterruptedException {
        try {
            return switch (outcome.get(LoopLimits.REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                case Outcome.Done<T>(var reply) -> reply;
                case Outcome.Refused<T>(var refusal) -> throw refused(refusal);
                case Outcome.NotLeader<T>() -> throw noLeader();
                case Outcome.Unknown<T>(var reason) ->
                    throw Status.ABORTED.withDescription(unknownOutcome(reason)).asException();
            };
        } catch (TimeoutException e) {
            throw Status.ABORTED
                    .withDescription(unknownOutcome("the cluster did not respond in time"))
                    .asException();
        } catch (ExecutionException e) {
            throw new IllegalStateException("an outcome future never completes exceptionally", e);
        }
    }

    /** Like {@link #await(CompletableFuture)}, but a follower's error includes the leader's address. */
    public static <T> T await(CompletableFuture<Outcome<T>> outcome, Supplier<Optional<String>> leader)
            throws StatusException, InterruptedException {
        try {
            return await(outcome);
        } catch (StatusException e) {
            if (e.getStatus().getCode() == Status.Code.UNAVAILABLE) {
                throw notTheLeader(leader.get());
            }
            throw e;
        }
    }

    /**
     * Returns the error for a call that needs the leader.
     *
     * @param address the leader's address, if known
     */
    public static StatusException notTheLeader(Optional<String> address) {
        if (address.isEmpty()) {
            return noLeader();
        }
        var trailers = new Metadata();
        trailers.put(ProblemTrailer.KEY, problem(ProblemKind.PROBLEM_KIND_NOT_THE_LEADER, List.of(address.get())));
        return Status.UNAVAILABLE
                .withDescription("this manager is not the leader; the leader is " + address.get())
                .asException(trailers);
    }

    public static StatusException noLeader() {
        return Status.UNAVAILABLE
                .withDescription("the cluster currently has no leader; an election normally completes within seconds")
                .asException();
    }

    public static StatusException notFound(String message) {
        return Status.NOT_FOUND.withDescription(message).asException();
    }

    public static StatusException refused(RequestError refusal) {
        var trailers = new Metadata();
        var kind = problemKind(refusal.kind());
        if (kind != ProblemKind.PROBLEM_KIND_UNSPECIFIED || !refusal.details().isEmpty()) {
            trailers.put(
                    ProblemTrailer.KEY,
                    problem(kind, refusal.details()).toBuilder()
                            .addAllViolations(refusal.violations().stream()
                                    .map(ViolationCodec::toMessage)
                                    .toList())
                            .addAllHazards(HazardCodec.toMessages(refusal.hazards()))
                            .build());
        }
        return status(refusal.kind()).withDescription(refusal.message()).asException(trailers);
    }

    private static ProblemKind problemKind(RequestError.Kind kind) {
        return switch (kind) {
            case CANNOT_BE_PLACED -> ProblemKind.PROBLEM_KIND_CANNOT_BE_PLACED;
            case STALE_PLAN -> ProblemKind.PROBLEM_KIND_STALE_PLAN;
            case SUPERSEDED -> ProblemKind.PROBLEM_KIND_SUPERSEDED;
            case HAZARD -> ProblemKind.PROBLEM_KIND_HAZARD;
            case LOCKED -> ProblemKind.PROBLEM_KIND_LOCKED;
            case OUT_OF_SEQUENCE -> ProblemKind.PROBLEM_KIND_OUT_OF_SEQUENCE;
            case NETWORK_EXISTS -> ProblemKind.PROBLEM_KIND_NETWORK_EXISTS;
            case SERVICE_EXISTS -> ProblemKind.PROBLEM_KIND_SERVICE_EXISTS;
            case INVALID, NOT_FOUND, ALREADY_EXISTS, CONFLICT, DENIED, INTERNAL -> ProblemKind.PROBLEM_KIND_UNSPECIFIED;
        };
    }

    private static Problem problem(ProblemKind kind, List<String> details) {
        return Problem.newBuilder().setKind(kind).addAllDetails(details).build();
    }

    private static Status status(RequestError.Kind kind) {
        return switch (kind) {
            case INVALID -> Status.INVALID_ARGUMENT;
            case NOT_FOUND -> Status.NOT_FOUND;
            case INTERNAL -> Status.INTERNAL;
            case DENIED -> Status.PERMISSION_DENIED;
            case ALREADY_EXISTS, NETWORK_EXISTS, SERVICE_EXISTS -> Status.ALREADY_EXISTS;
            case CONFLICT, OUT_OF_SEQUENCE, CANNOT_BE_PLACED, STALE_PLAN, SUPERSEDED, LOCKED, HAZARD ->
                Status.FAILED_PRECONDITION;
        };
    }
}
