package io.stackctl.simulation.operator;

import io.stackctl.cluster.Slot;
import io.stackctl.simulation.engine.Coverage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Judges the direction and the totals in the progress lines of one service. */
final class ReportedProgress {
    private static final Pattern COUNT = Pattern.compile("\\d+ of (\\d+) (?:updated|rolled back)");
    private static final Pattern PLANNED_TASKS = Pattern.compile("(\\d+) (?:tasks? )?(?:added|replaced)");
    private static final Pattern BACKWARD = Pattern.compile("changed back|rolling back|rolled back");
    private static final Pattern IMAGE_CHANGE = Pattern.compile("image (\\S+) -> ([^\\s;]+)");

    /** What a service is to run at the end of a rollout. */
    record Target(String image, int replicas) {}

    private final Findings findings;
    private final Coverage coverage;
    private final Set<Slot> touched;
    private final List<String> lines;
    private final Optional<String> planLine;

    /** {@code touched} has the slots that got a new task during the command. */
    ReportedProgress(Findings findings, Coverage coverage, String output, String service, Set<Slot> touched) {
        this.findings = findings;
        this.coverage = coverage;
        this.touched = touched;
        this.lines = output.lines()
                .filter(line -> line.contains(" shop/" + service + " ") && !line.contains(" | "))
                .toList();
        this.planLine = output.lines()
                .filter(line -> line.contains("~ service " + service + " "))
                .findFirst();
    }

    /** A deploy goes forward. It turns back at most once, and only if it fails and {@code restored} is present. */
    void checkDeploy(Target deployed, boolean converged, Optional<Target> restored) {
        List<String> forward =
                lines.stream().takeWhile(line -> !goesBack(line, deployed)).toList();
        List<String> backward = lines.subList(forward.size(), lines.size());
        checkRollout(forward, deployed, converged);
        findings.unless(
                backward.isEmpty() || restored.isPresent(),
                "a deploy that is not undone goes back",
                String.join("; ", backward));
        restored.ifPresent(target -> checkBackward(backward, target));
    }

    /** A requested rollback prints its plan. */
    void checkRollback(Target restored) {
        checkBackward(lines, restored);
        int planned = PLANNED_TASKS
                .matcher(planLine.orElse(""))
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .sum();
        for (int total : totals(lines)) {
            coverage.count("total compared with a plan");
            findings.unless(total == planned, "the total is not the plan's", total + " after " + planLine);
        }
    }

    private static boolean goesBack(String line, Target deployed) {
        return BACKWARD.matcher(line).find() || !leadsTo(line, deployed);
    }

    private static boolean leadsTo(String line, Target target) {
        return IMAGE_CHANGE
                .matcher(line)
                .results()
                .allMatch(change -> change.group(2).equals(target.image()));
    }

    private void checkBackward(List<String> rollout, Target restored) {
        for (String line : rollout) {
            findings.unless(!line.contains(" updated") && leadsTo(line, restored), "a rollback goes forward", line);
        }
        checkRollout(rollout, restored, /* finished= */ true);
    }

    private void checkRollout(List<String> rollout, Target target, boolean finished) {
        List<Integer> totals = totals(rollout);
        findings.unless(totals.size() <= 1, "the total changes", totals.toString());
        long replaced = touched.stream()
                .filter(slot -> !(slot instanceof Slot.Replica(int number)) || number <= target.replicas())
                .count();
        for (int total : totals) {
            coverage.count("total");
            findings.unless(
                    finished ? total == replaced : total <= target.replicas(),
                    "the total is not what happens",
                    "%d, but %d of %d replicas got a new task".formatted(total, replaced, target.replicas()));
        }
    }

    private static List<Integer> totals(List<String> rollout) {
        return rollout.stream()
                .flatMap(line -> COUNT.matcher(line).results())
                .map(count -> Integer.parseInt(count.group(1)))
                .distinct()
                .toList();
    }
}
