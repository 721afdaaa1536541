package io.stackctl.simulation.operator;

import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.simulation.engine.Fault;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.SpecPool;
import io.stackctl.simulation.engine.World;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Applies manual operations to services at random times, in any state. It has its own random sequence, so it does not
 * affect simulations that run without it.
 */
public final class ManualOperations {
    private static final int PAUSE_MOST_MS = 15_000;
    private static final List<String> MIGRATION = List.of("./migrate");

    private final World world;
    private final Requests requests;
    private final SpecPool specs;
    private final SplittableRandom random;
    private final Instant end;

    private ManualOperations(World world, Requests requests, SpecPool specs, SplittableRandom random, Instant end) {
        this.world = world;
        this.requests = requests;
        this.specs = specs;
        this.random = random;
        this.end = end;
    }

    /** In one simulation out of three, runs until {@code end}. */
    public static void begin(World world, Requests requests, SpecPool specs, long seed, Instant end) {
        var random = new SplittableRandom(seed * 43 + 17);
        if (random.nextInt(3) == 0) {
            new ManualOperations(world, requests, specs, random, end).next();
        }
    }

    private void next() {
        world.after(Duration.ofMillis(500 + random.nextInt(PAUSE_MOST_MS)), () -> {
            if (world.now.isBefore(end)) {
                act();
                next();
            }
        });
    }

    private void act() {
        var services = world.state
                .services()
                .values()
                .filter(service -> !service.removing() && !service.preDeploy())
                .toList();
        if (!services.isEmpty()) {
            act(services.get(random.nextInt(services.size())));
        }
    }

    private void act(Service service) {
        switch (random.nextInt(6)) {
            case 0 -> canary(service);
            case 2 -> release(service);
            case 1 -> pauseOrResume(service);
            case 3 -> requests.rebalance();
            default -> stopOrStart(service);
        }
    }

    private void stopOrStart(Service service) {
        world.coverage.hit(service.stopped() ? Fault.SERVICE_STARTED : Fault.SERVICE_STOPPED);
        requests.operate(service, service.stopped() ? Operation.START : Operation.STOP);
    }

    private void pauseOrResume(Service service) {
        if (service.progress() instanceof Progress.Rolling) {
            world.coverage.hit(Fault.UPDATE_PAUSED_BY_HAND);
            requests.operate(service, Operation.PAUSE);
        } else {
            requests.operate(service, Operation.RESUME);
        }
    }

    /** Deploys a change with a pre-deploy command, leaving the stack's other services unchanged. */
    private void release(Service changed) {
        if (changed.preDeploy() || world.state.spec(changed).mode().job()) {
            return;
        }
        var files = new ArrayList<ServiceSpec>();
        for (var service : world.state.services()) {
            var spec = world.state.spec(service);
            if (service.removing() || service.preDeploy() || !service.stack().equals(changed.stack())) {
                continue;
            }
            files.add(service.id().equals(changed.id()) ? specs.changed(spec).withPreDeploy(MIGRATION) : spec);
        }
        if (requests.release(files).isEmpty()) {
            world.coverage.hit(Fault.PRE_DEPLOY_BEGUN);
        }
    }

    private void canary(Service service) {
        if (service.canary().isPresent()) {
            world.coverage.hit(Fault.CANARY_PROMOTED);
            requests.operate(service, Operation.PROMOTE);
        } else if (!world.state.spec(service).mode().job()) {
            world.coverage.hit(Fault.CANARY_DEPLOYED);
            requests.deploy(specs.good(world.state.spec(service)), Optional.of(1 + random.nextInt(2)));
        }
    }
}
