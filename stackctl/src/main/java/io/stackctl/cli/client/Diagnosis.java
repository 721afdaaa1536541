package io.stackctl.cli.client;

import io.stackctl.cluster.Quarantine;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.QuarantineCodec;
import io.stackctl.wire.proto.DiagnoseReply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a manager sees of the others.
 *
 * @param node its id
 * @param now by its clock
 * @param revision of the state that it knows
 * @param clocks of nodes, when their sessions with it began
 * @param safeMode whether its daemon runs in safe mode
 */
public record Diagnosis(
        String node,
        Instant now,
        long revision,
        List<Other> others,
        List<Clock> clocks,
        List<Quarantine> quarantines,
        boolean safeMode) {

    /** Of a manager that has contained no bug. */
    public Diagnosis(String node, Instant now, long revision, List<Other> others, List<Clock> clocks) {
        this(node, now, revision, others, clocks, List.of(), false);
    }

    public Diagnosis {
        others = List.copyOf(others);
        clocks = List.copyOf(clocks);
        quarantines = List.copyOf(quarantines);
    }

    /**
     * Another manager.
     *
     * @param problem why it did not answer; empty with a reply
     * @param askedAt by the clock of the one that asked, like {@code answeredAt}
     */
    public record Other(String node, String problem, Instant askedAt, Instant answeredAt, Optional<Diagnosis> reply) {}

    /** What two clocks said at one moment. */
    public record Clock(String node, Instant manager, Instant there) {}

    static Diagnosis of(DiagnoseReply reply) throws DecodeException {
        var others = new ArrayList<Other>();
        for (var other : reply.getOthersList()) {
            others.add(new Other(
                    other.getNodeId(),
                    other.getProblem(),
                    instant(other.getAskedAt()),
                    instant(other.getAnsweredAt()),
                    other.hasReply() ? Optional.of(of(other.getReply())) : Optional.empty()));
        }
        var quarantines = new ArrayList<Quarantine>();
        for (var quarantine : reply.getQuarantinesList()) {
            quarantines.add(QuarantineCodec.fromMessage(quarantine));
        }
        return new Diagnosis(
                reply.getNodeId(),
                instant(reply.getNow()),
                reply.getRevision(),
                others,
                reply.getClocksList().stream()
                        .map(clock ->
                                new Clock(clock.getNodeId(), instant(clock.getManager()), instant(clock.getNode())))
                        .toList(),
                quarantines,
                reply.getSafeMode());
    }

    private static Instant instant(long nanos) {
        return Instant.EPOCH.plusNanos(nanos);
    }
}
