package io.stackctl.node.store;

import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Injects faults into randomly chosen managers of a group. */
final class Faults {
    enum Kind {
        ONE_ISOLATED,
        LEADER_ISOLATED,
        CUT_ONE_WAY,
        CUT_BOTH_WAYS,
        /** Calls overtake each other. */
        DELAYS,
        RESTART,
        KILL,
        SLOW_DISK,
        OTHER_VOTERS,
        HEALED
    }

    /** The test's action for changing the voters or the leader. */
    interface Voting {
        void change(RaftGroup.Member victim) throws Exception;
    }

    private static final List<Kind> CHANCES = List.of(
            Kind.ONE_ISOLATED,
            Kind.LEADER_ISOLATED,
            Kind.CUT_ONE_WAY,
            Kind.CUT_BOTH_WAYS,
            Kind.DELAYS,
            Kind.RESTART,
            Kind.KILL,
            Kind.KILL,
            Kind.SLOW_DISK,
            Kind.OTHER_VOTERS,
            Kind.HEALED);

    private final RaftGroup group;
    private final Random random;
    private final Voting voting;

    Faults(RaftGroup group, Random random, Voting voting) {
        this.group = group;
        this.random = random;
        this.voting = voting;
    }

    void strike() throws Exception {
        strike(CHANCES.get(random.nextInt(CHANCES.size())));
    }

    void strike(Kind kind) throws Exception {
        var members = group.members();
        int chosen = random.nextInt(members.size());
        var victim = members.get(chosen);
        var other = members.get((chosen + 1 + random.nextInt(members.size() - 1)) % members.size());
        switch (kind) {
            case ONE_ISOLATED -> group.isolate(victim);
            case LEADER_ISOLATED ->
                members.stream()
                        .filter(member -> member.leads().isPresent())
                        .findFirst()
                        .ifPresent(group::isolate);
            case CUT_ONE_WAY ->
                group.network.cut(victim.peer().node(), other.peer().node());
            case CUT_BOTH_WAYS ->
                group.network.cutBothWays(victim.peer().node(), other.peer().node());
            case DELAYS -> {
                var delays = new Random(random.nextLong());
                group.network.delay(() -> Duration.ofMillis(delays.nextInt(40)));
            }
            case RESTART -> {
                group.heal();
                group.restart(victim);
            }
            case KILL -> group.killAndStart(victim);
            case SLOW_DISK -> {
                var waits = new Random(random.nextLong());
                victim.disk().pace(() -> Duration.ofMillis(waits.nextInt(300)));
            }
            case OTHER_VOTERS -> voting.change(victim);
            case HEALED -> group.heal();
        }
    }
}
