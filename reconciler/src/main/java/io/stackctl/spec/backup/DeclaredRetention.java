package io.stackctl.spec.backup;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * The retention that the labels of a volume or a dump declare.
 *
 * @param rules the {@code keep} of each policy; empty if the repositories' defaults apply
 */
public record DeclaredRetention(List<SortedMap<BackupPolicy.Period, Integer>> rules) {
    private static final Map<BackupPolicy.Period, Integer> IMPLIED =
            BackupPolicy.parse("schedule=@daily").keep();

    public static DeclaredRetention of(List<BackupPolicy> policies) {
        return new DeclaredRetention(
                policies.stream().map(BackupPolicy::keep).distinct().toList());
    }

    /** Whether only defaults apply. A label cannot tell an omitted {@code keep} from one that repeats the default. */
    public boolean isImplied() {
        return rules.stream().allMatch(IMPLIED::equals);
    }

    /** Whether {@code earlier} has a count that no rule of this retention reaches. */
    public boolean isShorterThan(DeclaredRetention earlier) {
        return earlier.rules.stream()
                .flatMap(rule -> rule.entrySet().stream())
                .anyMatch(count ->
                        rules.stream().noneMatch(rule -> rule.getOrDefault(count.getKey(), 0) >= count.getValue()));
    }

    /** Whether this is shorter than {@code earlier} only because keys are missing, as after a forgotten override file. */
    public boolean lostKeysOf(DeclaredRetention earlier) {
        return isShorterThan(earlier) && rules.stream().allMatch(rule -> IMPLIED.equals(rule) || earlier.has(rule));
    }

    private boolean has(Map<BackupPolicy.Period, Integer> part) {
        return rules.stream().anyMatch(rule -> rule.entrySet().containsAll(part.entrySet()));
    }

    /** Formats a rule as in {@code last:3 daily:14}, with the given separator. */
    public static String text(SortedMap<BackupPolicy.Period, Integer> rule, String separator) {
        return rule.entrySet().stream()
                .map(count -> count.getKey().text() + ":" + count.getValue())
                .collect(Collectors.joining(separator));
    }
}
