package io.stackctl.node.control.probe;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.plan.Hazard;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.SourceLabel;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the data that a project wrote under Compose to a directory such as {@code ./data}, and that a new, empty volume
 * would replace. The evidence is on a node: a container of the Compose project binds the directory, or the client
 * deploys from the directory on that node. Files on any other computer are no evidence.
 */
public final class ComposeDataCheck {
    private final HostSurvey survey;

    public ComposeDataCheck(HostSurvey survey) {
        this.survey = survey;
    }

    /** The host on which the client runs, and the project's directory there. */
    public record Client(String host, String directory) {
        public static final Client UNKNOWN = new Client("", "");

        private boolean isOn(Node node) {
            return !host.isEmpty() && host.equalsIgnoreCase(node.description().hostname());
        }

        private Optional<String> resolve(String source) {
            try {
                return Optional.of(Path.of(directory).resolve(source).normalize())
                        .filter(path -> path.isAbsolute() && !source.startsWith("~"))
                        .map(Path::toString)
                        .filter(path -> path.length() <= SurveyLimits.MAX_PATH_LENGTH);
            } catch (InvalidPathException _) {
                return Optional.empty();
            }
        }
    }

    /** @param source the directory that the volume replaces, relative to the project */
    private record NewMount(String service, String volume, String source, MountSpec.Volume mount) {}

    /** Returns a hazard for each such directory. {@code hasData} says whether a volume without a record has data. */
    public List<Hazard> check(StackSpec stack, Client client, ClusterState state, Predicate<String> hasData)
            throws InterruptedException {
        List<NewMount> mounts = newMounts(stack, state, hasData);
        if (mounts.isEmpty()) {
            return List.of();
        }
        var queries = new TreeMap<NodeId, HostQuery>();
        for (Node node : state.nodes()) {
            var query = HostQuery.newBuilder().setComposeProject(stack.name());
            if (client.isOn(node)) {
                mounts.stream()
                        .flatMap(mount -> client.resolve(mount.source()).stream())
                        .distinct()
                        .limit(SurveyLimits.MAX_BIND_PATHS)
                        .forEach(query::addDirectories);
            }
            queries.put(node.id(), query.build());
        }
        var hazards = new TreeMap<String, Hazard>();
        survey.query(queries, SurveyLimits.COMPOSE_DATA_TIMEOUT).forEach((node, report) -> {
            String host = state.nodes().get(node).orElseThrow().description().hostname();
            for (NewMount mount : mounts) {
                boundDirectory(stack, mount, report)
                        .or(() -> client.resolve(mount.source()).filter(report.getFilledDirectoriesList()::contains))
                        .ifPresent(directory -> hazards.putIfAbsent(mount.volume(), hazard(mount, directory, host)));
            }
        });
        return List.copyOf(hazards.values());
    }

    /** Omits a volume that receives the project's files, which does not start empty. */
    private static List<NewMount> newMounts(StackSpec stack, ClusterState state, Predicate<String> hasData) {
        List<NewMount> unrecorded = stack.services().stream()
                .flatMap(ComposeDataCheck::dataMounts)
                .filter(mount -> !state.volumes().contains(mount.volume()) && !hasData.test(mount.volume()))
                .toList();
        if (unrecorded.isEmpty()) {
            return unrecorded;
        }
        Set<String> mounted = state.services()
                .values()
                .flatMap(live -> ArchiveConfigs.projectVolumes(state.spec(live).container()).stream())
                .flatMap(mount -> mount.name().stream())
                .collect(Collectors.toSet());
        return unrecorded.stream()
                .filter(mount -> !mounted.contains(mount.volume()))
                .toList();
    }

    private static Stream<NewMount> dataMounts(ServiceSpec service) {
        return ArchiveConfigs.projectVolumes(service.container()).stream()
                .filter(mount -> !mount.readOnly()
                        && service.container().configs().stream()
                                .noneMatch(files -> files.mode() == ArchiveConfigs.SYNCED
                                        && files.target().equals(mount.target())))
                .flatMap(mount -> mount.name().stream()
                        .flatMap(name -> SourceLabel.of(mount.labels()).stream()
                                .map(source -> new NewMount(service.name(), name, source.path(), mount))));
    }

    /** The directory that corresponds to the root of the volume, according to a container of Compose. */
    private static Optional<String> boundDirectory(StackSpec stack, NewMount mount, HostReport report) {
        String subpath = mount.mount().subpath().map("/"::concat).orElse("");
        String target = mount.mount().target().replaceFirst("(?<=.)/+$", "");
        return report.getComposeBindsList().stream()
                .filter(bind -> mount.service()
                                .equals(stack.name() + "_" + bind.getService().replace('.', '-'))
                        && bind.getTarget().equals(target)
                        && bind.getSource().endsWith(subpath))
                .map(bind -> bind.getSource().substring(0, bind.getSource().length() - subpath.length()))
                .findFirst();
    }

    private static Hazard hazard(NewMount mount, String directory, String host) {
        return new Hazard(
                Hazard.Kind.DETACH,
                directory,
                mount.service() + " would start on the empty volume " + mount.volume() + "; its data is in " + directory
                        + " on " + host,
                List.of("To keep the data, stop the containers of Compose, and run on " + host
                        + ":  sudo tar --numeric-owner -cf - -C " + quoted(directory)
                        + " . | stackctl volume import --node " + quoted(host) + " " + mount.volume()));
    }

    private static String quoted(String argument) {
        return argument.matches("[A-Za-z0-9_./:-]+") ? argument : "'" + argument.replace("'", "'\\''") + "'";
    }
}
