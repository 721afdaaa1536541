package io.stackctl.plan;

import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds each {@link SettingLoss} of a change. */
public final class SettingLosses {
    private record SpecChange(ServiceSpec live, ServiceSpec wanted) {}

    private SettingLosses() {}

    /** Compares the services that have the same name in both lists. */
    public static List<SettingLoss> between(List<ServiceSpec> live, List<ServiceSpec> wanted) {
        var liveByName = new TreeMap<String, ServiceSpec>();
        live.forEach(spec -> liveByName.put(spec.name(), spec));
        return find(wanted.stream()
                .flatMap(spec -> Stream.ofNullable(liveByName.get(spec.name())).map(old -> new SpecChange(old, spec)))
                .toList());
    }

    static List<SettingLoss> of(PlanDraft draft) {
        return find(draft.planned.stream()
                .filter(service -> !service.isNew() && service.changesVersion())
                .map(service -> new SpecChange(service.liveSpec().orElseThrow(), service.spec()))
                .toList());
    }

    private static List<SettingLoss> find(List<SpecChange> changes) {
        var losses = new ArrayList<SettingLoss>();
        for (SpecChange change : changes) {
            emptiedVariables(change).ifPresent(losses::add);
            losses.addAll(emptiedFiles(change, ObjectKind.SECRET, ProjectLabels.OfTarget.EMPTY_SECRET));
            losses.addAll(emptiedFiles(change, ObjectKind.CONFIG, ProjectLabels.OfTarget.EMPTY_CONFIG));
        }

        return losses;
    }

    /**
     * A variable that is not set where the file is read leaves {@code NAME=} or a bare {@code NAME}. An entry that is
     * gone altogether was removed on purpose.
     */
    private static Optional<SettingLoss> emptiedVariables(SpecChange change) {
        SortedSet<String> emptied = variables(change.wanted(), false);
        emptied.retainAll(variables(change.live(), true));
        return emptied.isEmpty()
                ? Optional.empty()
                : Optional.of(new SettingLoss.Variables(change.wanted().name(), List.copyOf(emptied)));
    }

    /** The names of the variables with a value, or of those without. The last entry of a name counts. */
    private static SortedSet<String> variables(ServiceSpec spec, boolean withValue) {
        var names = new TreeSet<String>();
        for (String entry : spec.container().command().environment()) {
            String[] parts = entry.split("=", 2);
            boolean hasValue = parts.length == 2 && !parts[1].isEmpty();
            if (hasValue == withValue) {
                names.add(parts[0]);
            } else {
                names.remove(parts[0]);
            }
        }
        return names;
    }

    /** A file that is gone without the label {@code emptied} was removed on purpose. */
    private static List<SettingLoss> emptiedFiles(SpecChange change, ObjectKind kind, ProjectLabels.OfTarget emptied) {
        List<FileReference> kept = ContentRow.references(change.wanted(), kind);
        return ContentRow.references(change.live(), kind).stream()
                .filter(file -> emptied.of(change.wanted(), file.target()).isPresent())
                .filter(file -> kept.stream().noneMatch(other -> other.target().equals(file.target())))
                .<SettingLoss>map(
                        file -> new SettingLoss.MountedFile(change.wanted().name(), new Subject(kind, file.name())))
                .distinct()
                .toList();
    }
}
