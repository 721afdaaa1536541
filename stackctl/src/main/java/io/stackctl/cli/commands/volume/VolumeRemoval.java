package io.stackctl.cli.commands.volume;

import io.stackctl.cli.binds.ProjectBinds;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.VolumeState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Confirmation;
import io.stackctl.policy.VolumeDeletion;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.SlotVolumeNames;
import io.stackctl.spec.project.SourceLabel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A list of volume copies to delete. */
public final class VolumeRemoval {
    private static final String REMOVED_NODE =
            "a removed node (only the cluster's record is deleted; any data stays on that host)";

    private final CommandContext context;
    private final ClusterClient client;
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> keptBinds = new ArrayList<>();

    /** The services whose nodes name and delete anonymous volumes while their tasks are removed. */
    private final List<String> plainServices = new ArrayList<>();

    private record Entry(String volume, String stack, VolumeState.Copy copy, String description) {}

    VolumeRemoval(CommandContext context, ClusterClient client) {
        this.context = context;
        this.client = client;
    }

    /**
     * Selects the volumes that the stacks own. External volumes, and those that other services mount, are left out.
     * With {@code keepsBinds}, so are those that replace bind mounts.
     */
    public static VolumeRemoval ofStacks(
            CommandContext context, ClusterClient client, List<String> stacks, boolean keepsBinds)
            throws CommandException, ClusterException, InterruptedException {
        var listed = client.volumes().list(List.of(), true);
        VolumeCopies.printWarnings(context, listed);
        var stackServices = new ArrayList<String>();
        var plainServices = new ArrayList<String>();
        for (var service : client.services(Optional.empty(), List.of()).services()) {
            if (stacks.contains(service.spec().labels().getOrDefault(Namespace.LABEL, ""))) {
                stackServices.add(service.name());
                if (AnonymousVolumes.isPlain(service.spec())) {
                    plainServices.add(service.name());
                }
            }
        }
        var removal = new VolumeRemoval(context, client);
        removal.plainServices.addAll(plainServices);
        for (var volume : listed.volumes()) {
            if (!stacks.contains(volume.stack())) {
                continue;
            }
            var others = volume.services().stream()
                    .filter(service -> !stackServices.contains(service))
                    .toList();
            if (!others.isEmpty()) {
                context.printNotice(
                        "Keeping volume " + volume.name() + ", which is also used by " + String.join(", ", others));
            } else if (volume.copies().stream().anyMatch(copy -> !copy.driver().equals("local"))) {
                context.printNotice("Keeping volume " + volume.name() + ", which belongs to a volume plugin");
            } else if (keepsBinds && replacesBind(volume)) {
                removal.keptBinds.add(volume.name());
            } else {
                removal.add(volume, volume.copies());
            }
        }
        removal.requirePermission();
        return removal;
    }

    /** The manager would refuse only after the stacks have been removed. */
    private void requirePermission() throws CommandException, ClusterException, InterruptedException {
        if (entries.isEmpty()) {
            return;
        }
        var grant = client.managers().grant();
        for (var entry : entries) {
            var denial = VolumeDeletion.denial(grant, entry.stack(), entry.volume());
            if (denial.isPresent()) {
                throw CommandException.error("Permission denied: this client has " + grant.text() + ", " + denial.get()
                        + ". Nothing was removed. To remove the stack and keep its volumes, omit --volumes");
            }
        }
    }

    /** The name counts too, because an imported volume has no labels, and a node that is down reports none. */
    private static boolean replacesBind(VolumeState volume) {
        return volume.name().startsWith(volume.stack() + "_" + ProjectBinds.VOLUME_PREFIX)
                || volume.copies().stream()
                        .anyMatch(copy -> SourceLabel.of(copy.labels()).isPresent());
    }

    /** Returns the volumes that were left out because they replace bind mounts. */
    public List<String> keptBinds() {
        return List.copyOf(keptBinds);
    }

    void add(VolumeState volume, List<VolumeState.Copy> copies) {
        var standby = volume.standbyCopy()
                .map(copy -> ", and its standby on " + copy.hostname())
                .orElse("");
        for (var copy : copies) {
            var description = isOnRemovedNode(copy)
                    ? volume.name() + " on " + REMOVED_NODE
                    : VolumeRows.describe(volume.name(), copy);
            entries.add(
                    new Entry(volume.name(), volume.stack(), copy, description + (copy.isCurrent() ? standby : "")));
        }
    }

    /** The cluster does not keep the host name of a removed node, so the manager sends the node's ID in its place. */
    private static boolean isOnRemovedNode(VolumeState.Copy copy) {
        return !copy.responded() && copy.hostname().equals(copy.nodeId());
    }

    /** Returns the stacks that own the selected volumes. */
    public Set<String> stacks() {
        return entries.stream().map(Entry::stack).collect(Collectors.toSet());
    }

    public long volumeCount() {
        return entries.stream().map(Entry::volume).distinct().count();
    }

    /** Lists the copies and prompts for confirmation, if there are any. */
    public void confirm() throws CommandException {
        if (!entries.isEmpty()) {
            var lines =
                    entries.stream().map(entry -> "  " + entry.description()).toList();
            Confirmation.require(context, "This permanently deletes the data of:\n" + String.join("\n", lines));
        }
    }

    /** Deletes the copies as the last part of removing their stacks. */
    public void runAfterStackRemoval() throws CommandException, ClusterException, InterruptedException {
        addVolumesOfEndedTasks();
        var errors = new ArrayList<String>();
        for (var entry : entries) {
            var place =
                    isOnRemovedNode(entry.copy()) ? REMOVED_NODE : entry.copy().hostname();
            context.printLine("Removing volume " + entry.volume() + " on " + place);
            remove(entry).ifPresent(errors::add);
        }
        failOnErrors(errors);
    }

    /** A volume that the engine named is not listed while its task runs. Its data gets a name when the task ends. */
    private void addVolumesOfEndedTasks() throws ClusterException, InterruptedException {
        if (plainServices.isEmpty()) {
            return;
        }
        for (var volume : client.volumes().list(List.of(), false).volumes()) {
            if (isAnonymous(volume.name(), volume.stack()) && volume.services().isEmpty()) {
                add(
                        volume,
                        volume.copies().stream()
                                .filter(copy -> entries.stream()
                                        .noneMatch(entry -> entry.volume().equals(volume.name())
                                                && entry.copy().nodeId().equals(copy.nodeId())))
                                .toList());
            }
        }
    }

    private boolean isAnonymous(String volume, String stack) {
        return volume.startsWith(stack + "_")
                && plainServices.stream().anyMatch(service -> SlotVolumeNames.belongsTo(service, volume));
    }

    /** Deletes the copies, prints the name of each volume that had no error, and fails with all errors. */
    void run(List<String> earlierErrors) throws CommandException, InterruptedException {
        var errors = new ArrayList<>(earlierErrors);
        for (var volume : entries.stream().map(Entry::volume).distinct().toList()) {
            int errorCount = errors.size();
            // Delete current copies first: if one is in use and cannot be deleted, the outdated copies are kept too.
            for (var entry : entries.stream()
                    .filter(candidate -> candidate.volume().equals(volume))
                    .sorted(Comparator.comparing(candidate -> !candidate.copy().isCurrent()))
                    .toList()) {
                if (errors.size() == errorCount) {
                    remove(entry).ifPresent(errors::add);
                }
            }
            if (errors.size() == errorCount) {
                context.printLine(volume);
            }
        }
        failOnErrors(errors);
    }

    private Optional<String> remove(Entry entry) throws InterruptedException {
        try {
            client.volumes().remove(entry.volume(), entry.copy().nodeId());
            return Optional.empty();
        } catch (ClusterException failure) {
            // A node deletes an unwritten anonymous volume together with its container.
            if (failure.reason() == ClusterException.Reason.NOT_FOUND && isAnonymous(entry.volume(), entry.stack())) {
                return Optional.empty();
            }
            return Optional.of(
                    "cannot remove " + entry.volume() + " on " + entry.copy().hostname() + ": " + failure.getMessage());
        }
    }

    private void failOnErrors(List<String> errors) throws CommandException {
        context.terminal().flush();
        if (!errors.isEmpty()) {
            throw CommandException.error(String.join("\n", errors));
        }
    }
}
