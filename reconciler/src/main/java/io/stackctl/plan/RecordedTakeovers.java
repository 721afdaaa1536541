package io.stackctl.plan;

import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.DeployRecord.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Finds the takeovers that only a {@link DeployRecord} shows: of a project in another directory of the repository, and of a removed stack's volumes. */
final class RecordedTakeovers {
    private RecordedTakeovers() {}

    static List<Hazard> of(PlanDraft draft) {
        DeployRecord record =
                DeployRecord.of(draft.state(), draft.spec().name()).orElse(null);
        if (record == null) {
            return List.of();
        }
        Checkout checkout = draft.context().checkout();
        var hazards = new ArrayList<Hazard>();
        record.removed().stream()
                .flatMap(removed -> removed.repositories().stream())
                .filter(repository -> !checkout.remotes().isEmpty() && !checkout.isOf(repository))
                .forEach(other -> takeover(
                                draft,
                                other.services(),
                                other.remotes().getFirst(),
                                "the repository " + checkout.remotes().getFirst(),
                                "the repository " + other.remotes().getFirst())
                        .ifPresent(hazards::add));
        draft.options()
                .inputs()
                .source()
                .filter(Source::project)
                .ifPresent(own -> record.sources().stream()
                        .filter(other -> other.project()
                                && DeployRecords.haveOtherDirectories(own, other)
                                && !checkout.isOtherThan(other.remotes()))
                        .forEach(other -> takeover(
                                        draft,
                                        other.services().stream()
                                                .map(name -> record.stack() + "_" + name)
                                                .toList(),
                                        directory(other),
                                        "the project in " + directory(own),
                                        "the project in " + directory(other))
                                .ifPresent(hazards::add)));
        return List.copyOf(hazards);
    }

    private static String directory(Source source) {
        return "./" + source.directory().orElseThrow();
    }

    private static Optional<Hazard> takeover(
            PlanDraft draft, List<String> services, String subject, String deployer, String owner) {
        SortedSet<String> affected = RepositoryTakeovers.affected(draft, services);
        return affected.isEmpty()
                ? Optional.empty()
                : Optional.of(RepositoryTakeovers.hazard(draft, subject, deployer, affected, owner));
    }
}
