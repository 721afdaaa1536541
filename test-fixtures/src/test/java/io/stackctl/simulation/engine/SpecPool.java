package io.stackctl.simulation.engine;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.SubmittedForm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** Generates the service specs of one simulation, and updates to them. */
public final class SpecPool {
    private static final Duration LEASE = Duration.ofSeconds(10);

    private final RandomGenerator random;
    private final RandomGenerator order;
    private final boolean rough;
    private final boolean ordered;
    private final boolean leased;
    private final RandomGenerator timetable;
    private final boolean periodic;
    private final RandomGenerator paths;
    private final RandomGenerator runs;
    private final boolean once;
    private final boolean moving;
    private final List<String> names = new ArrayList<>();
    private final List<String> networks;
    private int images;

    /**
     * With {@code rough}, also generates jobs, host ports, tight reservations and images that fail from the start.
     *
     * <p>{@code seed} selects dependencies in one simulation out of three. In rough simulations, it also selects leases
     * (one in three), periodic services (one in four), updates that change networks (one in three) and tasks that run
     * once (one in four). Each of these has its own random sequence, so it does not affect the other simulations.
     */
    public SpecPool(long seed, RandomGenerator random, boolean rough, List<String> networks) {
        this.random = random;
        this.order = new SplittableRandom(seed);
        this.ordered = order.nextInt(3) == 0;
        this.leased = rough && new SplittableRandom(~seed).nextInt(3) == 0;
        this.timetable = new SplittableRandom(seed * 31 + 7);
        this.periodic = rough && timetable.nextInt(4) == 0;
        this.paths = new SplittableRandom(seed * 37 + 11);
        this.moving = rough && paths.nextInt(3) == 0;
        this.runs = new SplittableRandom(seed * 41 + 13);
        this.once = rough && runs.nextInt(4) == 0;
        this.rough = rough;
        this.networks = networks;
        int services = 1 + random.nextInt(rough ? 4 : 2);
        for (int i = 0; i < services; i++) {
            names.add(Requests.STACK_NAME + "_service" + i);
        }
    }

    public List<String> names() {
        return names;
    }

    public String anyName() {
        return names.get(random.nextInt(names.size()));
    }

    public ServiceSpec first(String name) {
        var mode = mode();
        var builder = SpecBuilder.service(name)
                .mode(mode)
                .image(mode.job() ? "batch:1" : rough && random.nextInt(8) == 0 ? badImage() : "good:1")
                .restart(restart(mode))
                .update(rollout(mode))
                .rollback(rollout(mode))
                .timings(Duration.ofMillis(500L * random.nextInt(4)), Duration.ofSeconds(60));
        if (!networks.isEmpty() && random.nextInt(3) > 0) {
            builder.on(networks.get(random.nextInt(networks.size())));
        }
        if (random.nextInt(3) == 0) {
            builder.published(80, Optional.empty());
        }
        if (rough) {
            roughen(builder, mode);
        }
        if (periodic && !mode.job() && timetable.nextBoolean()) {
            var delay = Duration.ofSeconds(30 + timetable.nextInt(600));
            builder.image("batch:1").restart(new Restart(Restart.Condition.ANY, delay, 0, Duration.ZERO));
        }
        if (once && !mode.job() && runs.nextBoolean()) {
            builder.restart(new Restart(Restart.Condition.NONE, Duration.ZERO, 0, Duration.ZERO));
        }
        if (leased && mode instanceof Mode.Replicated) {
            builder.lease(LEASE);
        }
        if (ordered) {
            waitFor(builder, names.subList(0, names.indexOf(name)));
        }
        return mode instanceof Mode.ReplicatedJob && runs.nextBoolean()
                ? builder.build().withSchedule(Optional.of(schedule()))
                : builder.build();
    }

    private Schedule schedule() {
        var overlaps = Schedule.Overlap.values();
        return new Schedule(EveryMinute.CRON, "UTC", overlaps[runs.nextInt(overlaps.length)], 1 + runs.nextInt(3));
    }

    /**
     * Adds dependencies only on earlier services, since cycles are ignored. In a rough simulation, a condition may
     * never be met.
     */
    private void waitFor(SpecBuilder builder, List<String> others) {
        var conditions = List.of(Condition.STARTED, Condition.HEALTHY, Condition.COMPLETED);
        for (var other : others) {
            if (order.nextInt(2) == 0) {
                var shortName = other.substring(Requests.STACK_NAME.length() + 1);
                builder.after(shortName, conditions.get(order.nextInt(rough ? 3 : 2)));
            }
        }
    }

    private void roughen(SpecBuilder builder, Mode mode) {
        if (random.nextInt(4) == 0) {
            builder.reserving(300);
        }
        if (random.nextInt(5) == 0) {
            builder.hostPort(8_000 + random.nextInt(2));
        }
        if (random.nextInt(5) == 0 && !mode.onEachNode()) {
            builder.atMostPerNode(1 + random.nextInt(2));
        }
    }

    private Mode mode() {
        return switch (random.nextInt(rough ? 8 : 1)) {
            case 5 -> new Mode.Global();
            case 6 -> new Mode.ReplicatedJob(1 + random.nextInt(2), 1 + random.nextInt(4));
            case 7 -> new Mode.GlobalJob();
            default -> new Mode.Replicated(1 + random.nextInt(6));
        };
    }

    private Restart restart(Mode mode) {
        var delay = Duration.ofSeconds(random.nextInt(6));
        if (!rough || random.nextInt(2) == 0) {
            return new Restart(Restart.Condition.ANY, delay, 0, Duration.ZERO);
        }
        var condition = mode.job() || random.nextBoolean() ? Restart.Condition.ON_FAILURE : Restart.Condition.ANY;
        var window = random.nextBoolean() ? Duration.ZERO : Duration.ofSeconds(30);
        return new Restart(condition, delay, random.nextInt(4), window);
    }

    private Rollout rollout(Mode mode) {
        boolean beside = random.nextBoolean() && !(leased && mode instanceof Mode.Replicated);
        var order = beside ? Rollout.Order.START_FIRST : Rollout.Order.STOP_FIRST;
        var action = List.of(Rollout.OnFailure.values()).get(random.nextInt(3));
        return new Rollout(
                random.nextInt(4),
                Duration.ofSeconds(random.nextInt(3)),
                Duration.ofSeconds(random.nextInt(6)),
                new double[] {0, 0.2, 0.5}[random.nextInt(3)],
                action,
                order);
    }

    /** The same service with another image, good or bad. */
    public ServiceSpec changed(ServiceSpec spec) {
        if (spec.mode().job()) {
            return withImage(spec, "batch");
        }
        return random.nextInt(3) == 0 ? bad(spec) : good(spec);
    }

    public ServiceSpec good(ServiceSpec spec) {
        return withImage(spec, spec.restart().periodic() ? "batch" : "good");
    }

    public ServiceSpec bad(ServiceSpec spec) {
        return withImage(spec, badImage());
    }

    /** Returns the spec with any kind of bad image, including one that exits successfully right away. */
    public ServiceSpec badly(ServiceSpec spec) {
        return random.nextInt(5) == 0 ? withImage(spec, "ending") : bad(spec);
    }

    private ServiceSpec withImage(ServiceSpec spec, String image) {
        var changed = spec.withContainer(spec.container().withImage(image + ":" + ++images));
        return moving && paths.nextBoolean() ? elsewhere(changed) : changed;
    }

    /** Returns the spec on random networks, with or without a virtual IP. */
    private ServiceSpec elsewhere(ServiceSpec spec) {
        var on = networks.stream()
                .filter(_ -> paths.nextBoolean())
                .map(name -> new NetworkAttachment(name, List.of(), Immutable.emptyMap(), Optional.empty()))
                .toList();
        return new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                on,
                spec.ports(),
                paths.nextInt(4) == 0 ? EndpointMode.DNSRR : EndpointMode.VIP,
                spec.timings(),
                spec.dependencies(),
                spec.forceUpdate(),
                spec.preDeploy(),
                spec.schedule(),
                SubmittedForm.NONE,
                List.of());
    }

    private String badImage() {
        return List.of("broken", "missing", "crashing", "hanging").get(random.nextInt(4));
    }
}
