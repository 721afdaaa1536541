package io.stackctl.simulation.operator;

import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A healthy service, and the edits that one deploy makes to it. */
public record EditCase(Baseline baseline, List<FieldEdit> edits) {
    private static final int MAX_DRAWS = 100;

    private static final List<FieldEdit> ALL = FieldEdit.all();

    private static final List<FieldEdit> PROGRAMS =
            ALL.stream().filter(FieldEdit::replacesProgram).toList();

    /** Drawn more often, because the other fields all have the same effect: they replace the container. */
    private static final List<FieldEdit> INFLUENTIAL =
            ALL.stream().filter(EditCase::isInfluential).toList();

    /** Each has the network {@code one}, an alias, and the published port 8080, and can stay available. */
    public enum Baseline {
        START_FIRST("update.order START_FIRST", "rollback.order START_FIRST"),
        STOP_FIRST("mode.Replicated.replicas 4"),
        ONE_REPLICA(
                "mode.Replicated.replicas 1",
                "update.order START_FIRST",
                "rollback.order START_FIRST",
                "update.onFailure ROLLBACK"),
        GLOBAL("mode Global", "update.onFailure ROLLBACK");

        private final String settings;

        Baseline(String... settings) {
            this.settings = String.join(";", settings);
        }

        ServiceSpec spec() {
            return apply(
                    EditScenario.service(EditScenario.SERVICE, 3),
                    parse("networks.aliases alias; ports PortSpec;" + settings));
        }
    }

    /**
     * Every influential edit and program on every baseline, and each other edit on one of them. The order is mixed, so
     * that any part of the list is a fair sample.
     */
    public static List<EditCase> singles() {
        var cases = new ArrayList<EditCase>();
        List<Baseline> baselines = List.of(Baseline.values());
        for (Baseline baseline : baselines) {
            ServiceSpec spec = baseline.spec();
            for (int i = 0; i < ALL.size(); i++) {
                FieldEdit edit = ALL.get(i);
                boolean chosen = isInfluential(edit)
                        || edit.replacesProgram()
                        || baselines.get(i % baselines.size()) == baseline;
                if (chosen && !edit.applyTo(spec).equals(spec)) {
                    cases.add(new EditCase(baseline, List.of(edit)));
                }
            }
        }
        Collections.shuffle(cases, new Random(1));
        return cases;
    }

    public static EditCase pair(long seed) {
        var random = new SplittableRandom(seed);
        Baseline baseline = pick(random, List.of(Baseline.values()));
        FieldEdit first = pickChange(random, baseline.spec(), INFLUENTIAL);
        List<FieldEdit> others = pick(random, List.of(PROGRAMS, PROGRAMS, INFLUENTIAL, ALL));
        return new EditCase(baseline, List.of(first, pickChange(random, first.applyTo(baseline.spec()), others)));
    }

    /** Reads edits that are separated by semicolons. */
    public static List<FieldEdit> parse(String edits) {
        return Stream.of(edits.split(";", -1)).map(FieldEdit::parse).toList();
    }

    /** The compose loader attaches a service without networks to a default network. Here that is {@code two}. */
    ServiceSpec edited() {
        ServiceSpec spec = apply(baseline.spec(), edits);
        return spec.networks().isEmpty() ? apply(spec, parse("networks.network two")) : spec;
    }

    static ServiceSpec apply(ServiceSpec spec, List<FieldEdit> edits) {
        ServiceSpec result = spec;
        for (FieldEdit edit : edits) {
            result = edit.applyTo(result);
        }
        return result;
    }

    private static boolean isInfluential(FieldEdit edit) {
        String path = edit.path();
        return path.equals("container.healthcheck")
                || path.equals("container.mounts")
                || !(path.startsWith("container.") || path.startsWith("schedule"));
    }

    private static FieldEdit pickChange(SplittableRandom random, ServiceSpec spec, List<FieldEdit> edits) {
        return Stream.generate(() -> pick(random, edits))
                .limit(MAX_DRAWS)
                .filter(edit -> !edit.applyTo(spec).equals(spec))
                .findFirst()
                .orElseThrow();
    }

    private static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return baseline + " | " + edits.stream().map(FieldEdit::toString).collect(Collectors.joining("; "));
    }
}
