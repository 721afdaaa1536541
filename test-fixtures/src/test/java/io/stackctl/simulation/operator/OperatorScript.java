package io.stackctl.simulation.operator;

import io.stackctl.cluster.StackRevision.OnFailure;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Generates what a random operator does. Each file is an edit of the stack's previous one, as in a real repository. */
public final class OperatorScript {
    public static final List<String> STACKS = List.of("a", "b");

    /** Two names that differ only after the point where a derived name is truncated. */
    private static final String LONG = "x".repeat(52);

    private static final List<String> NAMES =
            List.of("web", "db", "api", "front", "web-pre-deploy", LONG + "1", LONG + "2");
    private static final List<String> BAD = List.of("broken", "broken", "missing", "hanging");

    private static final List<String> VOLUMES = List.of("data", "data", "logs", "cache");

    private final SplittableRandom random;

    /** Separate, so that the same seed gives the same releases with and without volumes. */
    private final SplittableRandom storage;

    private final boolean volumes;

    /** Draws the binds of a project, so that they do not change the other choices of a seed. */
    private final SplittableRandom project;

    private final boolean binds;
    /** Draws what only a project's lifecycle has, for the same reason. */
    private final SplittableRandom compose;

    private final boolean lifecycle;

    /** Draws the services that share a node, so that they do not change the other choices of a seed. */
    private final SplittableRandom sharing;

    private final boolean groups;

    /** Draws backups and restores, for the same reason. */
    private final SplittableRandom backups;

    /** Draws retries, late crashes and missing nodes, for the same reason. */
    private final SplittableRandom pipeline;

    private final Optional<StandbyScript> standbys;

    private final Map<String, StackFile> files = new TreeMap<>();
    private final List<OperatorCommand> script = new ArrayList<>();
    private final boolean twoStacks;
    private final boolean migrations;

    /** Whether the files leave the failure action to the cluster. */
    private final boolean defaultActions;

    private boolean afterCanary;
    private int tags;

    private OperatorScript(long seed) {
        random = new SplittableRandom(seed * 47 + 19);
        storage = new SplittableRandom(seed * 53 + 7);
        standbys = StandbyScript.appliesTo(seed) ? Optional.of(new StandbyScript(seed)) : Optional.empty();
        volumes = storage.nextInt(3) == 0 || standbys.isPresent();
        project = new SplittableRandom(seed * 59 + 11);
        binds = project.nextInt(3) == 0;
        sharing = new SplittableRandom(seed * 61 + 13);
        groups = sharing.nextInt(4) == 0;

        compose = new SplittableRandom(seed * 73 + 29);
        lifecycle = compose.nextInt(4) == 0;
        backups = new SplittableRandom(seed * 79 + 31);
        pipeline = new SplittableRandom(seed * 101 + 43);
        defaultActions = new SplittableRandom(seed * 113 + 59).nextInt(3) == 0;
        twoStacks = oneIn(4);
        migrations = oneIn(2);
    }

    public static List<OperatorCommand> of(long seed) {
        return ScopedScript.mixedInto(PartialDeploys.mixedInto(new OperatorScript(seed).generate(), seed), seed);
    }

    private List<OperatorCommand> generate() {
        if (volumes && storage.nextInt(4) == 0) {
            script.add(new OperatorCommand.CreateVolume("a_data", storage.nextInt(3)));
        }
        script.add(deploy("a"));
        script.add(new OperatorCommand.Wait(oneIn(4) ? random.nextInt(8_000) : 25_000));
        if (oneIn(8)) {
            script.add(new OperatorCommand.Faults(30));
        }
        boolean restores = volumes && backups.nextInt(3) == 0;
        if (restores) {
            script.add(new OperatorCommand.Backup("a"));
        }
        int commands = 2 + random.nextInt(oneIn(8) ? 14 : 5);
        if (pipeline.nextInt(8) == 0) {
            retryBadRelease();
            commands -= 2;
        }
        for (int i = 0; i < commands; i++) {
            var stack = twoStacks && oneIn(3) ? "b" : "a";
            OperatorCommand command = i == 0 || !files.containsKey(stack) ? deploy(stack) : command(stack);
            if (command instanceof OperatorCommand.Deploy && pipeline.nextInt(12) == 0) {
                script.add(missingNode());
            }
            script.add(command);
            standbys.ifPresent(events -> script.addAll(events.commands()));
            if (volumes && storage.nextInt(3) == 0) {
                script.add(new OperatorCommand.Wait(storage.nextInt(7_000)));
                script.add(volumeCommand(stack));
            }
            if (restores && backups.nextBoolean()) {
                script.add(
                        backups.nextInt(3) == 0
                                ? new OperatorCommand.Backup(stack)
                                : new OperatorCommand.Restore(
                                        backups.nextBoolean() ? stack : stack + "_data",
                                        backups.nextInt(-3, 3),
                                        backups.nextInt(3) == 0));
            }
            script.add(new OperatorCommand.Wait(
                    oneIn(3) ? 20_000 : oneIn(2) ? random.nextInt(1_500) : random.nextInt(7_000)));
            if (pipeline.nextInt(command instanceof OperatorCommand.Deploy ? 8 : 20) == 0) {
                script.add(command);
                script.add(new OperatorCommand.Wait(pipeline.nextInt(15_000)));
            }
        }
        if (volumes && storage.nextBoolean()) {
            script.add(new OperatorCommand.CreateSharedNamesake("a_data"));
            script.add(storage.nextInt(4) == 0 ? deploy("a") : new OperatorCommand.Drain(0, true));
        }
        script.add(new OperatorCommand.Wait(100));
        return List.copyOf(script);
    }

    /** Updates every service, one of them to a version that fails, and presses the pipeline's retry button. */
    private void retryBadRelease() {
        StackFile before = Objects.requireNonNull(files.get("a"));
        var services = new TreeMap<String, ServiceFile>();
        before.services().forEach((name, service) -> {
            ServiceFile next = service.copy();
            String bad = pipeline.nextBoolean() ? "broken:" : "late:";
            next.image = (name.equals("web") ? bad : "good:") + ++tags;
            services.put(name, next);
        });
        var file = new StackFile("a", services, before.password(), before.internal());
        files.put("a", file);
        var deploy = new OperatorCommand.Deploy(file, false, 0, Optional.empty(), false, false, 0);
        var wait = new OperatorCommand.Wait(5_000 + pipeline.nextInt(25_000));
        script.addAll(List.of(deploy, wait, deploy, wait));
    }

    private OperatorCommand missingNode() {
        int node = pipeline.nextInt(3);
        return pipeline.nextBoolean()
                ? new OperatorCommand.Drain(node, true)
                : new OperatorCommand.NodeDown(node, 5 + pipeline.nextInt(40));
    }

    private OperatorCommand command(String stack) {
        if (afterCanary && oneIn(4)) {
            afterCanary = false;
            return oneIn(3)
                    ? new OperatorCommand.Abort(stack)
                    : new OperatorCommand.Operate(Operation.PROMOTE, stack, "");
        }
        return switch (random.nextInt(28)) {
            case 0, 1, 2, 3, 4, 5, 6 -> deploy(stack);
            case 7 -> new OperatorCommand.DockerDeploy(edit(stack), oneIn(2));
            case 8, 9 -> new OperatorCommand.Abort(stack);
            case 10, 11 -> new OperatorCommand.Rollback(stack, oneIn(2) ? 0 : 1 + random.nextInt(3));
            case 12, 13 -> new OperatorCommand.Operate(Operation.PROMOTE, stack, oneIn(4) ? service(stack) : "");
            case 14, 15 ->
                new OperatorCommand.Operate(any(List.of(Operation.values())), stack, oneIn(2) ? service(stack) : "");
            case 16, 17, 18 -> new OperatorCommand.Scale(stack, service(stack), random.nextInt(4));
            case 19, 20 -> new OperatorCommand.Update(stack, service(stack), image(oneIn(4)), oneIn(4) ? port() : 0);
            case 21 -> new OperatorCommand.RollbackService(stack, service(stack));
            case 22, 23 -> new OperatorCommand.RemoveService(stack, service(stack), oneIn(3));
            case 24 -> new OperatorCommand.Run(stack, service(stack), oneIn(2) ? "batch" : "good");
            case 25 -> new OperatorCommand.RemoveStack(stack, oneIn(2));
            case 26 -> object(stack);
            default ->
                any(List.of(
                        new OperatorCommand.Drain(random.nextInt(3), !oneIn(4)),
                        new OperatorCommand.Rebalance(),
                        new OperatorCommand.ChangeLeader()));
        };
    }

    private OperatorCommand volumeCommand(String stack) {
        var mounted = Objects.requireNonNull(files.get(stack)).services().values().stream()
                .flatMap(service -> service.volumes.stream())
                .map(ServiceFile::volume)
                .toList();
        var volume = stack + "_" + (mounted.isEmpty() ? "data" : mounted.get(storage.nextInt(mounted.size())));
        return switch (storage.nextInt(11)) {
            case 0 -> new OperatorCommand.VolumeFailover(storage.nextBoolean());
            case 1, 2 -> new OperatorCommand.ForgetVolume(volume);
            case 3, 4 -> new OperatorCommand.Drain(storage.nextInt(3), storage.nextInt(4) > 0);
            case 5 -> new OperatorCommand.Faults(15);
            case 6 -> new OperatorCommand.LoseVolume(volume);
            default -> new OperatorCommand.MoveVolume(volume, storage.nextInt(3), storage.nextInt(3) == 0);
        };
    }

    private OperatorCommand object(String stack) {
        var kind = any(List.of(ObjectKind.NETWORK, ObjectKind.SECRET, ObjectKind.CONFIG));
        var external = kind == ObjectKind.NETWORK
                ? ServiceFile.EXTERNAL_NETWORK
                : kind == ObjectKind.SECRET ? ServiceFile.EXTERNAL_SECRET : ServiceFile.EXTERNAL_CONFIG;
        if (oneIn(5)) {
            return new OperatorCommand.CreateObject(kind, external);
        }
        return new OperatorCommand.RemoveObject(
                kind, oneIn(4) ? stack + (kind == ObjectKind.NETWORK ? "_default" : "_password") : external);
    }

    private OperatorCommand deploy(String stack) {
        var onFailure = oneIn(2)
                ? Optional.of(OnFailure.ROLLBACK)
                : Optional.of(any(List.of(OnFailure.values()))).filter(_ -> oneIn(3));
        afterCanary = oneIn(3);
        return new OperatorCommand.Deploy(
                edit(stack), oneIn(2), afterCanary ? 1 : 0, onFailure, oneIn(8), oneIn(6), oneIn(10) ? 1 : 0);
    }

    private StackFile edit(String stack) {
        var before = files.get(stack);
        var services = new TreeMap<String, ServiceFile>();
        if (before == null) {
            services.put("web", newService());
            for (int i = random.nextInt(3); i > 0; i--) {
                services.put(any(NAMES), newService());
            }
        } else {
            before.services().forEach((name, service) -> services.put(name, service.copy()));
            for (int i = oneIn(10) ? 0 : 1 + random.nextInt(2); i > 0; i--) {
                change(services);
            }
            if (volumes && storage.nextBoolean()) {
                new StorageEdits(storage).apply(services);
            }
        }
        var names = List.copyOf(services.keySet());
        services.forEach((name, service) -> {
            // Only on a name that sorts first, which rules cycles out.
            if (service.dependsOn.isEmpty() && oneIn(3)) {
                service.dependsOn = any(names);
            }
            if (service.dependsOn.compareTo(name) >= 0 || !services.containsKey(service.dependsOn)) {
                service.dependsOn = "";
            }
            if (lifecycle) {
                dependOnPredecessor(services, name, service);
            }
        });
        for (var service : services.values()) {
            if (binds && project.nextInt(3) == 0) {
                service.upload = project.nextInt(3);
            }
        }
        if (groups) {
            regroup(services);
        }
        int password = before == null ? 0 : before.password() + (oneIn(6) ? 1 : 0);
        var file = new StackFile(stack, services, password, (before != null && before.internal()) != oneIn(30));
        standbys.ifPresent(edits -> edits.edit(file));
        files.put(stack, file);
        return file;
    }

    /** Links and unlinks services. As in a project, each link is mutual, and the owner of a namespace has one replica. */
    private void regroup(SortedMap<String, ServiceFile> services) {
        var names = List.copyOf(services.keySet());
        var first = names.get(sharing.nextInt(names.size()));
        var second = names.get(sharing.nextInt(names.size()));
        var service = Objects.requireNonNull(services.get(first));
        if (sharing.nextInt(6) == 0) {
            service.peers.clear();
        } else if (!first.equals(second)) {
            service.peers.add(second);
            Objects.requireNonNull(services.get(second)).peers.add(first);
            service.joins = second.compareTo(first) < 0 && sharing.nextBoolean() ? second : service.joins;
        }
        services.forEach((name, file) -> file.peers.removeIf(
                peer -> !services.containsKey(peer) || !services.get(peer).peers.contains(name)));
        services.forEach((name, file) -> {
            var owner = services.get(file.joins);
            if (owner != null
                    && file.peers.contains(file.joins)
                    && file.joins.compareTo(name) < 0
                    && owner.kind == ServiceFile.Kind.REPLICATED) {
                owner.replicas = 1;
                file.dependsOn = file.joins;
            } else {
                file.joins = "";
            }
        });
    }

    /** Projects have more dependencies than other stacks, and conditions. */
    private void dependOnPredecessor(NavigableMap<String, ServiceFile> services, String name, ServiceFile service) {
        if (service.dependsOn.isEmpty() && compose.nextBoolean()) {
            service.dependsOn = Objects.requireNonNullElse(services.lowerKey(name), "");
        }
        var dependency = services.get(service.dependsOn);
        if (dependency != null) {
            service.condition = dependency.oneShot
                    ? Condition.COMPLETED
                    : dependency.replicas == 1 ? Condition.HEALTHY : Condition.STARTED;
        }
    }

    private void change(SortedMap<String, ServiceFile> services) {
        var name = any(List.copyOf(services.keySet()));
        var service = Objects.requireNonNull(services.get(name));
        switch (random.nextInt(12)) {
            case 0 -> services.put(any(NAMES), newService());
            case 1 -> services.keySet().removeIf(other -> other.equals(name) && services.size() > 1);
            case 2, 3 -> {
                services.remove(name);
                service.formerName = name;
                services.putIfAbsent(any(NAMES), service);
                newVersion(service);
            }
            case 4 -> service.port = service.kind != ServiceFile.Kind.REPLICATED || oneIn(4) ? 0 : port();
            case 5 -> service.replicas = 1 + random.nextInt(3);
            case 6 -> service.externals = !service.externals;
            default -> newVersion(service);
        }
    }

    private void newVersion(ServiceFile service) {
        service.image = image(oneIn(3));
        if (pipeline.nextInt(8) == 0) {
            service.image = "late:" + tags;
        }
        service.preDeploy = preDeploy();
    }

    private ServiceFile newService() {
        var service = new ServiceFile();
        service.kind = oneIn(4) ? any(List.of(ServiceFile.Kind.values())) : ServiceFile.Kind.REPLICATED;
        service.image = image(oneIn(20));
        service.replicas = oneIn(3) ? 1 : 2;
        service.port = service.kind == ServiceFile.Kind.REPLICATED && oneIn(3) ? port() : 0;
        service.preDeploy = preDeploy();
        service.ownSecret = oneIn(5);
        service.externals = oneIn(5);
        service.reserves = oneIn(12);
        service.startFirst = oneIn(4);
        service.rollsBack = oneIn(4);
        service.defaultAction = defaultActions && !service.rollsBack;
        service.project = volumes && binds;
        service.lifecycle = lifecycle;
        service.oneShot = lifecycle && service.kind == ServiceFile.Kind.REPLICATED && compose.nextInt(3) == 0;
        service.noRestart = lifecycle && compose.nextInt(3) == 0;
        service.anonymous = service.project && project.nextBoolean();
        for (int i = volumes ? storage.nextInt(3) : 0; i > 0; i--) {
            var volume = VOLUMES.get(storage.nextInt(VOLUMES.size()));
            service.volumes.add(binds && volume.equals("logs") ? ServiceFile.DATA_DIRECTORY : volume);
            service.readOnly = storage.nextInt(6) == 0;
        }
        return service;
    }

    private String preDeploy() {
        return !migrations || oneIn(2) ? "" : oneIn(4) ? any(List.of("broken", "hanging")) : "good";
    }

    private String image(boolean bad) {
        return (oneIn(3) ? ServiceFile.REGISTRY + "/" : "") + (bad ? any(BAD) : "good") + ":" + ++tags;
    }

    private int port() {
        return 8001 + random.nextInt(3);
    }

    private String service(String stack) {
        var names =
                List.copyOf(Objects.requireNonNull(files.get(stack)).services().keySet());
        return oneIn(10) ? any(NAMES) : any(names) + (migrations && oneIn(8) ? "-pre-deploy" : "");
    }

    private boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
