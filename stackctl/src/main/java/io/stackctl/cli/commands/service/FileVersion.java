package io.stackctl.cli.commands.service;

import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.PreparedDeploy;
import io.stackctl.cli.compose.ServiceInFile;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Gives {@code run --build} the spec that a deploy of the compose files would give a deployed service, without deploying it. */
final class FileVersion {
    private final CommandContext context;
    private final ClusterClient client;
    private final ServiceState deployed;

    FileVersion(CommandContext context, ClusterClient client, ServiceState deployed) {
        this.context = context;
        this.client = client;
        this.deployed = deployed;
    }

    /** Builds and uploads the image. The managers keep it for as long as a one-off service names it. */
    ServiceSpec build(FileSelection files, boolean registryAuth)
            throws CommandException, ClusterException, InterruptedException {
        if (!ServiceInFile.filesApplyTo(context, files, deployed)) {
            throw CommandException.error("--build needs the compose file of service " + deployed.name()
                    + "; run the command in its project's directory, or specify the file with --compose-file");
        }
        StackInput input = StackInput.ofDeployedService(files, deployed);
        if (registryAuth) {
            input.enableRegistryAuth();
        }
        String stack = deployed.stackName().orElseThrow();
        PreparedDeploy prepared =
                input.prepare(context, stack, true, "", new Requests.DeploySettings("", Optional.empty(), 0));
        try {
            return resolve(prepared.buildAndUpload(context, client, ProjectImages.Delivery.CLUSTER, false)
                    .request());
        } catch (ClusterException refused) {
            throw prepared.withLocations(context, refused);
        }
    }

    private ServiceSpec resolve(Requests.Deploy request)
            throws CommandException, ClusterException, InterruptedException {
        ServiceSpec spec = request.stack().services().getFirst();
        Responses.Preview preview = client.plan(request);
        requireSameStorage(spec);
        requireDeployedObjects(preview.plan());
        if (preview.uncheckedServices().contains(spec.name())) {
            context.printNotice("WARNING: the registry did not resolve "
                    + spec.container().image() + ", so the command may get an older image of that name");
        }
        return withDeployedLease(withStoredFiles(withImage(spec, preview.plan())));
    }

    /** The service's image after the plan; empty if the plan keeps it. */
    static Optional<String> changedImage(StackPlan plan, String service) {
        return plan.steps().stream()
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE
                        && step.subject().name().equals(service))
                .flatMap(step -> step instanceof PlanStep.Change change ? change.fields().stream() : Stream.empty())
                .filter(field -> field.path().equals("image"))
                .flatMap(field -> field.after().stream())
                .findFirst();
    }

    /** Takes the digest from the plan, which has used the service's stored registry credentials. */
    private ServiceSpec withImage(ServiceSpec spec, StackPlan plan) {
        ServiceSpec live = deployed.spec();
        return changedImage(plan, spec.name())
                .map(image -> spec.withContainer(spec.container().withImage(image)))
                .orElseGet(() -> ImageCatalog.pinned(
                        spec, live.container().image(), live.placement().imagePlatforms()));
    }

    /** The command would move a copy of the data into the volume, while the service goes on writing to the original. */
    private void requireSameStorage(ServiceSpec spec) throws CommandException {
        if (ArchiveConfigs.mountsVolumeOverWritableCopy(
                spec.container(), deployed.spec().container())) {
            throw needsDeploy("the compose file moves the service's writable files to a volume");
        }
    }

    private void requireDeployedObjects(StackPlan plan) throws CommandException {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Create || step instanceof PlanStep.NewVersion) {
                throw needsDeploy(step.subject() + " is new or has changed");
            }
        }
    }

    private CommandException needsDeploy(String obstacle) {
        return CommandException.error("run --build cannot use the file's version of service " + deployed.name()
                + " without changing the stack, because " + obstacle
                + "; deploy first, or let the deploy run the command with x-pre-deploy");
    }

    /** Pins the stack's current versions, because a name alone means the newest, which a rollback may have rejected. */
    private ServiceSpec withStoredFiles(ServiceSpec spec) throws ClusterException, InterruptedException {
        var container = spec.container();
        if (container.secrets().isEmpty() && container.configs().isEmpty()) {
            return spec;
        }
        StackSpec current = client.revisions().describe(deployed.stackName().orElseThrow());
        var secrets = new TreeMap<String, ContentVersion>();
        current.secrets().forEach(secret -> secret.version().ifPresent(version -> secrets.put(secret.name(), version)));
        var configs = new TreeMap<String, ContentVersion>();
        current.configs().forEach(config -> config.version().ifPresent(version -> configs.put(config.name(), version)));
        return spec.withContainer(
                container.withFiles(pinned(container.secrets(), secrets), pinned(container.configs(), configs)));
    }

    private static List<FileReference> pinned(List<FileReference> files, Map<String, ContentVersion> versions) {
        return files.stream()
                .map(file -> Optional.ofNullable(versions.get(file.name()))
                        .map(file::pinned)
                        .orElse(file))
                .toList();
    }

    /** A standby that the file no longer declares can still take over, so the command must still stop before that. */
    private ServiceSpec withDeployedLease(ServiceSpec spec) {
        ServiceSpec live = deployed.spec();
        if (live.pace().lease().isEmpty()) {
            return spec;
        }
        var labels = new TreeMap<>(ProjectLabels.withoutAny(live).labels());
        labels.putAll(spec.labels());
        return spec.withLabels(labels).withPace(live.pace());
    }
}
