package io.stackctl.outage;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.Task;
import io.stackctl.mount.Mount;
import io.stackctl.mount.Mounts;
import io.stackctl.outage.Outage.Kind;
import io.stackctl.outage.Outage.Remedy;
import io.stackctl.plan.StackPlan;
import io.stackctl.rehearsal.Forecast.Extent;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.storage.WrittenStorage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the outages of a plan from its rehearsal. */
public final class Outages {
    private final ClusterState before;
    private final ClusterState after;
    private final ServingHistory history;
    private final List<ServiceVersion> remaining;

    private Outages(ClusterState before, ClusterState after, ServingHistory history) {
        this.before = before;
        this.after = after;
        this.history = history;
        this.remaining = history.services(after).stream()
                .map(service -> ServiceVersion.of(after, service))
                .toList();
    }

    /**
     * Returns the outages in the order of the services' names.
     *
     * @param history the observer of the plan's rehearsal
     * @param extent how far that rehearsal got
     * @param trialObserver gets the states of the further rehearsals that test the advice
     */
    public static Downtime of(
            ClusterState before,
            StackPlan plan,
            ServingHistory history,
            Extent extent,
            Consumer<ClusterState> trialObserver) {
        var reader = new Outages(before, history.lastState(), history);
        List<ServiceVersion> servers = reader.servers();
        List<Outage> outages = servers.stream()
                .flatMap(old -> reader.outagesOf(old, extent).stream())
                .toList();
        var downNames = new TreeSet<String>();
        outages.stream()
                .filter(outage -> outage.kind() == Kind.DOWN)
                .forEach(outage -> downNames.add(outage.service()));
        List<ServiceVersion> down = servers.stream()
                .filter(old -> downNames.contains(old.shortName()))
                .toList();
        Map<String, RemedyTrials.Result> remedies =
                RemedyTrials.run(before, plan, history.lastState(), down, trialObserver);
        return new Downtime(
                extent == Extent.COMPLETE,
                outages.stream().map(outage -> withRemedy(outage, remedies)).toList());
    }

    /** Like {@link #of}, for a plan that can no longer be changed. It needs no further rehearsal. */
    public static Downtime withoutAdvice(ClusterState before, ServingHistory history, Extent extent) {
        var reader = new Outages(before, history.lastState(), history);
        return new Downtime(
                extent == Extent.COMPLETE,
                reader.servers().stream()
                        .flatMap(old -> reader.outagesOf(old, extent).stream())
                        .map(Outage::withoutRemedy)
                        .toList());
    }

    private static Outage withRemedy(Outage outage, Map<String, RemedyTrials.Result> remedies) {
        RemedyTrials.Result found = remedies.get(outage.service());
        return outage.kind() == Kind.DOWN && found != null ? outage.avoidedBy(found.remedy(), found.storage()) : outage;
    }

    /** The services that are serving now, and are meant to keep running. */
    private List<ServiceVersion> servers() {
        return history.services(before).stream()
                .map(service -> ServiceVersion.of(before, service))
                .filter(old -> runsContinuously(old.spec())
                        && servingTasks(before, old).findAny().isPresent())
                .sorted(Comparator.comparing(ServiceVersion::shortName))
                .toList();
    }

    private static boolean runsContinuously(ServiceSpec spec) {
        return !spec.mode().job() && spec.schedule().isEmpty() && !ProjectLifecycle.isOneShot(spec);
    }

    private List<Outage> outagesOf(ServiceVersion old, Extent extent) {
        List<Outage> outages = interruptionsOf(old, extent);
        // A worker costs no request while it restarts, but it must come back.
        return isWorker(old)
                ? outages.stream()
                        .filter(outage -> outage.kind() == Kind.STAYS_DOWN)
                        .toList()
                : outages;
    }

    /** Whether nothing can connect to the service. Agents do not see Unix sockets, which a mount can share. */
    private boolean isWorker(ServiceVersion old) {
        return old.ports().isEmpty()
                && !mayShareSocket(old.spec())
                && servingTasks(before, old)
                        .allMatch(task -> task.status().ports().none());
    }

    private static boolean mayShareSocket(ServiceSpec spec) {
        return Mounts.of(spec).stream().anyMatch(Mount::isShareable);
    }

    private List<Outage> interruptionsOf(ServiceVersion old, Extent extent) {
        Optional<Service> kept = after.services().get(old.id()).filter(service -> !service.removing());
        if (kept.isEmpty()) {
            return successorOf(old).map(next -> ofRename(old, next)).orElse(List.of());
        }
        ServiceVersion next = ServiceVersion.of(after, kept.get());
        if (isStoppedOnPurpose(next.spec())) {
            return List.of();
        }
        var outages = new ArrayList<Outage>();
        if (history.wasDown(old.id())) {
            boolean staysDown =
                    extent.isRehearsed() && servingTasks(after, next).findAny().isEmpty();
            outages.add(Outage.of(old.shortName(), staysDown ? Kind.STAYS_DOWN : Kind.DOWN, List.of()));
        }
        outages.addAll(ofLostAddresses(old, Optional.of(next), Remedy.KEEP_ADDRESS));
        boolean stopsTasks = servingTasks(before, old).anyMatch(this::stopsServing);
        outages.addAll(PortOutages.of(old, next, stopsTasks));
        if (servingTasks(before, old).anyMatch(task -> stopsServing(task) && !history.outlastsTraefik(task))) {
            TraefikRouting.outage(old, next).ifPresent(outages::add);
        }
        return List.copyOf(outages);
    }

    private static boolean isStoppedOnPurpose(ServiceSpec spec) {
        return spec.mode().equals(new Mode.Replicated(0)) || !runsContinuously(spec);
    }

    /** A service that is removed without a successor is meant to stop. */
    private Optional<ServiceVersion> successorOf(ServiceVersion old) {
        List<ServiceVersion> created = remaining.stream()
                .filter(next -> !before.services().contains(next.id()) && !isStoppedOnPurpose(next.spec()))
                .toList();
        return Stream.of(
                        remaining.stream().filter(next -> takesAddressOf(old, next)),
                        created.stream().filter(next -> takesStorageOf(old, next)),
                        created.stream().filter(next -> runsProgramOf(old, next)))
                .flatMap(candidates -> candidates)
                .findFirst();
    }

    private boolean takesAddressOf(ServiceVersion old, ServiceVersion next) {
        Optional<ServiceVersion> earlier =
                before.services().get(next.id()).map(service -> ServiceVersion.of(before, service));
        return old.addresses().stream()
                .anyMatch(address -> next.has(address)
                        && earlier.filter(version -> version.has(address)).isEmpty());
    }

    private static boolean takesStorageOf(ServiceVersion old, ServiceVersion next) {
        var slot = new Slot.Replica(1);
        return WrittenStorage.of(old.spec(), slot).stream().anyMatch(storage -> storage.isWrittenBy(next.spec(), slot));
    }

    private static boolean runsProgramOf(ServiceVersion old, ServiceVersion next) {
        return old.spec().container().image().equals(next.spec().container().image())
                && old.spec()
                        .container()
                        .command()
                        .equals(next.spec().container().command());
    }

    private List<Outage> ofRename(ServiceVersion old, ServiceVersion next) {
        List<Outage> lost = ofLostAddresses(old, Optional.empty(), Remedy.KEEP_NAME);
        if (!history.everLacks(
                version -> version.id().equals(old.id()) || version.id().equals(next.id()))) {
            return lost;
        }
        var handover = new Outage(
                old.shortName(),
                Kind.HANDOVER,
                List.of(),
                Optional.empty(),
                Optional.of(next.shortName()),
                Optional.of(Remedy.KEEP_NAME),
                Optional.empty());
        return Stream.concat(Stream.of(handover), lost.stream().filter(outage -> outage.kind() != Kind.HANDOVER))
                .toList();
    }

    /** Groups the addresses by network and by the service that gets them. */
    private List<Outage> ofLostAddresses(ServiceVersion old, Optional<ServiceVersion> next, Remedy remedy) {
        if (next.equals(Optional.of(old))) {
            return List.of();
        }
        var groups = new TreeMap<Loss, List<String>>(Loss.ORDER);
        for (Address address : old.addresses()) {
            if (next.filter(version -> version.has(address)).isEmpty()
                    && history.everLacks(version -> version.has(address))) {
                Optional<String> successor = remaining.stream()
                        .filter(version -> version.has(address))
                        .map(ServiceVersion::shortName)
                        .findFirst();
                groups.computeIfAbsent(new Loss(Address.networkOf(address), successor), _ -> new ArrayList<>())
                        .add(address.text());
            }
        }
        var outages = new ArrayList<Outage>();
        groups.forEach((loss, addresses) -> {
            boolean removed = loss.successor().isEmpty();
            // Keeping a service's name does not keep a port that the file no longer has.
            Remedy fitting = loss.network().isEmpty() ? Remedy.KEEP_ADDRESS : remedy;
            outages.add(new Outage(
                    old.shortName(),
                    removed ? Kind.ADDRESS_REMOVED : Kind.HANDOVER,
                    addresses,
                    loss.network(),
                    loss.successor(),
                    Optional.of(fitting).filter(_ -> removed),
                    Optional.empty()));
        });
        return List.copyOf(outages);
    }

    private record Loss(Optional<String> network, Optional<String> successor) {
        static final Comparator<Loss> ORDER = Comparator.comparing(
                        (Loss loss) -> loss.network().orElse(""))
                .thenComparing(loss -> loss.successor().orElse(""));
    }

    private boolean stopsServing(Task task) {
        return after.tasks()
                .get(task.key())
                .filter(later -> ServingHistory.serves(after, later))
                .isEmpty();
    }

    private static Stream<Task> servingTasks(ClusterState state, ServiceVersion service) {
        return state.tasks().of(service.id()).values().filter(task -> ServingHistory.serves(state, task));
    }
}
