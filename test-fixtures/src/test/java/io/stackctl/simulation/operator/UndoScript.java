package io.stackctl.simulation.operator;

import static java.util.Objects.requireNonNull;

import io.stackctl.simulation.engine.Images;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Releases of one application whose file sets no failure action. Some migrate the schema, which a strict old version then
 * refuses. Most are followed by a rollback, as in a pipeline.
 */
public final class UndoScript {
    private static final String STACK = "a";
    private static final List<String> WORKING = List.of("good", Images.STRICT, Images.STRICT_LATE);
    private static final List<String> FAILING = List.of("broken", "missing", "hanging");

    private final SplittableRandom random;
    private final SortedMap<String, ServiceFile> services = new TreeMap<>();
    private final List<OperatorCommand> script = new ArrayList<>();

    private UndoScript(long seed) {
        random = new SplittableRandom(seed * 109 + 53);
    }

    public static List<OperatorCommand> of(long seed) {
        return new UndoScript(seed).generate();
    }

    private List<OperatorCommand> generate() {
        boolean lifecycle = random.nextInt(3) == 0;
        for (String name : List.of("web", "worker", "report")) {
            var service = new ServiceFile();
            service.defaultAction = true;
            service.lifecycle = lifecycle;
            service.replicas = 1 + random.nextInt(2);
            service.startFirst = random.nextBoolean();
            service.ownSecret = random.nextInt(3) == 0;
            service.reserves = random.nextInt(10) == 0 && service.replicas == 1 && name.equals("web");
            services.put(name, service);
        }
        ServiceFile web = service("web");
        if (random.nextInt(4) == 0) {
            service("worker").volumes.add("data");
        }
        if (random.nextBoolean()) {
            service("report").dependsOn = "web";
            service("report").condition = Condition.HEALTHY;
        }
        if (random.nextBoolean()) {
            web.preDeploy = "good";
        } else if (random.nextInt(3) > 0) {
            addMigration(web, lifecycle);
        }
        for (int release = 1, last = 3 + random.nextInt(3); release <= last; release++) {
            release(release);
        }
        return List.copyOf(script);
    }

    private ServiceFile service(String name) {
        return requireNonNull(services.get(name));
    }

    private void addMigration(ServiceFile web, boolean lifecycle) {
        var migration = new ServiceFile();
        migration.defaultAction = true;
        migration.lifecycle = lifecycle;
        migration.oneShot = true;
        services.put("migrate", migration);
        web.dependsOn = "migrate";
        web.condition = Condition.COMPLETED;
    }

    /** All services share the release's tag, as if they were built from one commit. */
    private void release(int tag) {
        String failing = tag > 1 && random.nextInt(3) > 0 ? any(List.of("web", "worker", "report", "report")) : "";
        var released = new TreeMap<String, ServiceFile>();
        services.forEach((name, service) -> {
            service.image =
                    (service.oneShot ? "batch" : name.equals(failing) ? any(FAILING) : any(WORKING)) + ":" + tag;
            released.put(name, service.copy());
        });
        var file = new StackFile(STACK, released, random.nextInt(4) == 0 ? tag : 0, false);
        script.add(new OperatorCommand.Deploy(file, true, 0, Optional.empty(), false, false, 0));
        if (tag > 1 && random.nextInt(6) == 0) {
            script.add(new OperatorCommand.Wait(random.nextInt(15_000)));
            script.add(new OperatorCommand.ChangeLeader());
        }
        script.add(new OperatorCommand.Wait(tag > 1 && random.nextInt(5) == 0 ? random.nextInt(20_000) : 90_000));
        for (int repeats = tag > 1 ? random.nextInt(3) : 0; repeats > 0; repeats--) {
            script.add(
                    new OperatorCommand.Rollback(STACK, random.nextBoolean() ? 0 : OperatorCommand.Rollback.PREVIOUS));
            script.add(new OperatorCommand.Wait(random.nextInt(4) == 0 ? random.nextInt(5_000) : 45_000));
        }
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
