package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SourceRepository;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.project.ProjectLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records which Git repository deploys each service of a stack, and finds the deploys that take over another
 * repository's services. The record belongs to the stack and not to a revision, so no rollback changes it.
 */
final class RepositoryTakeovers {
    private final PlanDraft draft;
    private final Checkout checkout;
    private final List<SourceRepository> recorded;
    private final TreeSet<String> inFile = new TreeSet<>();
    private final TreeSet<String> changed = new TreeSet<>();
    private final boolean addsService;

    private RepositoryTakeovers(PlanDraft draft) {
        this.draft = draft;
        this.checkout = draft.context().checkout();
        this.recorded = draft.stack().map(Stack::repositories).orElse(List.of());
        draft.spec().services().forEach(service -> inFile.add(service.name()));
        draft.steps.stream()
                .filter(step ->
                        step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE)
                .forEach(step -> changed.add(step.subject().name()));
        draft.planned.stream()
                .filter(PlannedService::changesVersion)
                .forEach(planned -> changed.add(planned.spec().name()));
        this.addsService = draft.planned.stream().anyMatch(PlannedService::isNew);
    }

    static List<Hazard> hazards(PlanDraft draft) {
        if (draft.context().checkout().remotes().isEmpty()) {
            return List.of();
        }
        var takeovers = new RepositoryTakeovers(draft);
        return takeovers
                .others()
                .flatMap(other -> takeovers.hazard(other).stream())
                .toList();
    }

    /** Whether the service was deployed by a repository that this deploy is not known to come from. */
    static boolean belongsToAnother(PlanDraft draft, Service live) {
        var takeovers = new RepositoryTakeovers(draft);
        // A deploy without a remote may come from any of the stack's repositories, so its services decide.
        return takeovers
                .others()
                .anyMatch(other -> other.services().contains(live.name())
                        && (!takeovers.checkout.remotes().isEmpty()
                                || other.services().stream().noneMatch(takeovers.inFile::contains)));
    }

    /** Appends the change that records the deploy's repository, unless that is unknown or recorded already. */
    static List<Change> recordedIn(List<Change> changes, PlanDraft draft) {
        if (draft.context().checkout().remotes().isEmpty()) {
            return changes;
        }
        Stack stack =
                Owners.stack(draft.state().with(changes), draft.spec().name()).orElseThrow();
        List<SourceRepository> repositories = new RepositoryTakeovers(draft).repositoriesAfter(!changes.isEmpty());
        return repositories.equals(stack.repositories())
                ? changes
                : Stream.concat(changes.stream(), Stream.of(new Change.PutStack(stack.withRepositories(repositories))))
                        .toList();
    }

    private Stream<SourceRepository> others() {
        return Stream.concat(recorded.stream(), labeled()).filter(repository -> !checkout.isOf(repository));
    }

    /** For a project's service without a record, its label has at least the last part of the repository's name. */
    private Stream<SourceRepository> labeled() {
        var claimed = new TreeSet<String>();
        recorded.forEach(repository -> claimed.addAll(repository.services()));
        var servicesByName = new TreeMap<String, List<String>>();
        liveServices().filter(live -> !claimed.contains(live.name())).forEach(live -> {
            String origin = draft.state().spec(live).labels().getOrDefault(ProjectLabels.ORIGIN, "");
            int slash = origin.indexOf('/');
            if (slash > 0) {
                servicesByName
                        .computeIfAbsent(origin.substring(0, slash).toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                        .add(live.name());
            }
        });
        Optional<String> commit = draft.revision().flatMap(StackRevision::gitRevision);
        return servicesByName.entrySet().stream()
                .map(entry -> new SourceRepository(List.of(entry.getKey()), commit, entry.getValue()));
    }

    private Stream<Service> liveServices() {
        return Owners.services(draft.state(), draft.stackId());
    }

    private Optional<Hazard> hazard(SourceRepository other) {
        var affected = new TreeSet<String>();
        var theirs = new TreeSet<>(other.services());
        liveServices()
                .filter(live -> theirs.contains(live.name()) && isAffected(live.name()))
                .forEach(live -> affected.add(live.name()));
        if (affected.isEmpty()) {
            return Optional.empty();
        }
        String name = other.remotes().getFirst();
        return Optional.of(hazard(
                draft, name, "the repository " + checkout.remotes().getFirst(), affected, "the repository " + name));
    }

    static Hazard hazard(PlanDraft draft, String subject, String deployer, SortedSet<String> services, String owner) {
        return new Hazard(
                Hazard.Kind.TAKEOVER,
                subject,
                deployer + " would take over " + VolumeWarnings.formatNames(services) + ", which " + owner
                        + " deployed",
                List.of("To keep both, deploy to a stack of another name; for a project, write in its file:  name: "
                        + draft.spec().name() + "-2"));
    }

    /** Those of the named services that the deploy changes or takes for its own, even if they have been removed. */
    static SortedSet<String> affected(PlanDraft draft, List<String> services) {
        return services.stream()
                .filter(new RepositoryTakeovers(draft)::isAffected)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private boolean isAffected(String service) {
        // A new service would treat the live one as its own.
        return changed.contains(service) || (addsService && inFile.contains(service));
    }

    /** Another repository loses its services only through a hazard, which someone must accept. */
    private List<SourceRepository> repositoriesAfter(boolean changesStack) {
        var existing = new TreeSet<>(inFile);
        liveServices().forEach(live -> existing.add(live.name()));
        var services = new TreeSet<>(inFile);
        others().filter(other -> hazard(other).isEmpty())
                .flatMap(other -> other.services().stream())
                .filter(name -> draft.liveService(name).isPresent())
                .forEach(services::remove);

        var remotes = new LinkedHashSet<String>();
        List<SourceRepository> own = recorded.stream().filter(checkout::isOf).toList();
        for (SourceRepository repository : own) {
            remotes.addAll(repository.remotes());
            repository.services().stream().filter(existing::contains).forEach(services::add);
        }
        // Another spelling of a known remote adds nothing, and an alias would make the record less precise.
        remotes.addAll(checkout.remotesOtherThan(List.copyOf(remotes)));
        // A new commit alone is not worth a write.
        Optional<String> commit = changesStack || own.isEmpty()
                ? draft.context().gitRevision()
                : own.getFirst().commit();

        var all = new ArrayList<SourceRepository>();
        for (SourceRepository other : recorded) {
            List<String> kept = other.services().stream()
                    .filter(name -> existing.contains(name) && !services.contains(name))
                    .toList();
            all.add(new SourceRepository(other.remotes(), other.commit(), kept));
        }
        all.add(new SourceRepository(
                remotes.stream().limit(Checkout.MAX_REMOTES).toList(), commit, List.copyOf(services)));
        all.removeIf(repository -> repository.services().isEmpty());
        all.sort(Comparator.comparing(repository -> repository.services().getFirst()));
        return all;
    }
}
