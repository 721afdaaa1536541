package io.stackctl.simulation.operator;

import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.standby.StandbyConflicts;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;

/** Gives the volume {@code data} a standby in some scripts, and adds the events that need one. It has its own random numbers. */
public final class StandbyScript {
    private static final String VOLUME = "a_data";
    private static final List<String> POLICIES = List.of(
            "interval=20s;failover=auto",
            "interval=20s;failover=auto;wait=0s",
            "interval=20s;failover=auto;wait=5s;lease=false",
            "interval=20s");

    private final SplittableRandom random;
    private final String policy;

    StandbyScript(long seed) {
        random = new SplittableRandom(seed * 103 + 47);
        policy = POLICIES.get(random.nextInt(POLICIES.size()));
    }

    /** The modulus is prime, so that these seeds also get the variants that other remainders select. */
    public static boolean appliesTo(long seed) {
        long remainder = Math.floorMod(seed, 37L);
        return remainder == 5 || remainder == 23;
    }

    /** Sometimes leaves the key out, so that it is also added and removed. */
    void edit(StackFile file) {
        Collection<ServiceFile> services = file.services().values();
        if (services.stream().flatMap(service -> service.volumes.stream()).noneMatch(mount -> mount.contains("data"))) {
            services.iterator().next().volumes.add("data");
        }
        for (ServiceFile service : services) {
            service.standby = policy;
            if (!service.volumes.isEmpty()) {
                service.startFirst &= !StandbyPolicy.parse(policy).lease();
                service.replicas = service.project ? service.replicas : 1;
            }
        }
        if (random.nextInt(8) == 0
                || !StandbyConflicts.of(file.spec().services(), List.of()).isEmpty()) {
            services.forEach(service -> service.standby = "");
        }
    }

    List<OperatorCommand> commands() {
        var lose = new OperatorCommand.VolumeNodeDown(VOLUME, false, 25 + random.nextInt(40));
        var promote = new OperatorCommand.PromoteVolume(VOLUME, random.nextInt(3) == 0);
        var aroundTheFailover = new OperatorCommand.Wait(30_000 + random.nextInt(8_000));
        return switch (random.nextInt(10)) {
            case 0 -> List.of(lose);
            case 1 -> List.of(lose, promote);
            case 2 -> List.of(lose, aroundTheFailover, fault());
            case 3 ->
                List.of(
                        new OperatorCommand.Drain(random.nextInt(3), true),
                        new OperatorCommand.Wait(random.nextInt(6_000)),
                        fault());
            case 4 -> List.of(promote, fault());
            default -> List.of();
        };
    }

    private OperatorCommand fault() {
        return switch (random.nextInt(3)) {
            case 0 -> new OperatorCommand.ChangeLeader();
            case 1 -> new OperatorCommand.Faults(15);
            default -> new OperatorCommand.VolumeNodeDown(VOLUME, random.nextBoolean(), 5 + random.nextInt(20));
        };
    }
}
