package io.stackctl.e2e;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A seeded order in which the jobs of two pipelines begin and end. Each pipeline runs one job at a time. */
record PipelineSchedule(List<Job> jobs) {
    enum Kind {
        DEPLOY,
        DIFF,
        REMOVE,
        INTERRUPTED_DEPLOY,
        INTERRUPTED_DIFF
    }

    /** A job with the numbers of the steps in which it begins and ends. */
    record Job(Kind kind, int begin, int end) {
        boolean contains(int step) {
            return begin < step && step < end;
        }
    }

    private static final List<Kind> KINDS = List.of(
            Kind.DEPLOY,
            Kind.DEPLOY,
            Kind.DEPLOY,
            Kind.DEPLOY,
            Kind.DEPLOY,
            Kind.DIFF,
            Kind.REMOVE,
            Kind.INTERRUPTED_DEPLOY,
            Kind.INTERRUPTED_DIFF);

    /** Draws orders until one has every kind of race, so that a short run tests them all. */
    static PipelineSchedule of(long seed) {
        var random = new Random(seed);
        return IntStream.range(0, 1_000_000)
                .mapToObj(_ -> draw(random))
                .filter(PipelineSchedule::hasEveryRace)
                .findFirst()
                .orElseThrow();
    }

    private static PipelineSchedule draw(Random random) {
        var kinds = new ArrayList<>(KINDS);
        Collections.shuffle(kinds, random);
        Deque<Kind> waiting = new ArrayDeque<>(kinds);
        var running = new ArrayList<Job>();
        var jobs = new ArrayList<Job>();
        for (int step = 0; jobs.size() < KINDS.size(); step++) {
            if (!waiting.isEmpty() && random.nextInt(2) >= running.size()) {
                running.add(new Job(waiting.remove(), step, step));
            } else {
                Job job = running.remove(random.nextInt(running.size()));
                jobs.add(new Job(job.kind(), job.begin(), step));
            }
        }
        return new PipelineSchedule(jobs);
    }

    int steps() {
        return 2 * jobs.size();
    }

    /** Whether a job of this kind starts after the deploy, and takes effect before it. A removal does so when it begins. */
    boolean isOvertaken(Job deploy, Kind kind) {
        return jobs.stream()
                .anyMatch(other -> other.kind() == kind
                        && deploy.contains(other.begin())
                        && (kind == Kind.REMOVE || other.end() < deploy.end()));
    }

    boolean isSuperseded(Job deploy) {
        return isOvertaken(deploy, Kind.DEPLOY) || isOvertaken(deploy, Kind.REMOVE);
    }

    private boolean hasEveryRace() {
        List<Job> deploys =
                jobs.stream().filter(job -> job.kind() == Kind.DEPLOY).toList();
        List<Job> accepted = deploys.stream().filter(job -> !isSuperseded(job)).toList();
        return deploys.stream().anyMatch(job -> isOvertaken(job, Kind.REMOVE))
                && deploys.stream().anyMatch(job -> isOvertaken(job, Kind.DEPLOY) && !isOvertaken(job, Kind.REMOVE))
                && accepted.stream().anyMatch(job -> isOvertaken(job, Kind.DIFF))
                && accepted.stream().anyMatch(job -> accepted.stream().anyMatch(other -> job.contains(other.end())));
    }
}
