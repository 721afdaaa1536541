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
import io.stackctl.plan.FieldId;
import io.stackctl.plan.ImageCatalog;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLabels;
import java.util.List;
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

    /** The spec, whose secrets and configs are complete only once {@code contents} is applied to it. */
    record Built(ServiceSpec spec, RunContents contents) {}

    /** Builds and uploads the image. The managers keep it for as long as a one-off service names it. */
    Built build(FileSelection files, boolean registryAuth)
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
            return resolve(withoutPorts(prepared)
                    .buildAndUpload(context, client, ProjectImages.Delivery.CLUSTER, false)
                    .request());
        } catch (ClusterException refused) {
            throw prepared.withLocations(context, refused);
        }
    }

    /** The command publishes no port, so a port that another service has yet to give up must not stop it. */
    private static PreparedDeploy withoutPorts(PreparedDeploy prepared) {
        StackSpec stack = prepared.request().stack();
        return prepared.withRequest(prepared.request()
                .withStack(
                        stack.withServices(List.of(stack.services().getFirst().withPorts(List.of())))));
    }

    private Built resolve(Requests.Deploy request) throws CommandException, ClusterException, InterruptedException {
        ServiceSpec spec = request.stack().services().getFirst();
        Responses.Preview preview = client.plan(request);
        ServiceSpec live = liveSpec();
        requireSameStorage(spec, live);
        requireDeployedNetworks(preview.plan());
        var contents = new RunContents(client, live, request, preview.plan());
        Optional<String> obstacle = contents.obstacle(spec);
        if (obstacle.isPresent()) {
            throw needsDeploy(obstacle.get());
        }
        if (preview.uncheckedServices().contains(spec.name())) {
            context.printNotice("WARNING: the registry did not resolve "
                    + spec.container().image() + ", so the command may get an older image of that name");
        }
        return new Built(withDeployedLease(withImage(spec, live, preview.plan()), live), contents);
    }

    /** The plan compares the file with this spec, which a deploy or a rollback may have changed during the build. */
    private ServiceSpec liveSpec() throws CommandException, ClusterException, InterruptedException {
        return client.services(deployed.stackName(), List.of(deployed.name())).services().stream()
                .filter(service -> service.name().equals(deployed.name()))
                .map(ServiceState::spec)
                .findFirst()
                .orElseThrow(() -> CommandException.error("service " + deployed.name() + " was removed"));
    }

    /** The service's image after the plan; empty if the plan keeps it. */
    static Optional<String> changedImage(StackPlan plan, String service) {
        return changedField(plan, service, FieldId.IMAGE);
    }

    static Optional<String> changedField(StackPlan plan, String service, FieldId id) {
        return plan.steps().stream()
                .filter(step -> step.subject().kind() == ObjectKind.SERVICE
                        && step.subject().name().equals(service))
                .flatMap(step -> step instanceof PlanStep.Change change ? change.fields().stream() : Stream.empty())
                .filter(field -> field.id().equals(id))
                .flatMap(field -> field.after().stream())
                .findFirst();
    }

    /** Takes the digest from the plan, which has used the service's stored registry credentials. */
    private static ServiceSpec withImage(ServiceSpec spec, ServiceSpec live, StackPlan plan) {
        return changedImage(plan, spec.name())
                .map(image -> spec.withContainer(spec.container().withImage(image)))
                .orElseGet(() -> ImageCatalog.pinned(
                        spec, live.container().image(), live.placement().imagePlatforms()));
    }

    /** The command would move a copy of the data into the volume, while the service goes on writing to the original. */
    private void requireSameStorage(ServiceSpec spec, ServiceSpec live) throws CommandException {
        if (ArchiveConfigs.mountsVolumeOverWritableCopy(spec.container(), live.container())) {
            throw needsDeploy("the compose file moves the service's writable files to a volume");
        }
    }

    private void requireDeployedNetworks(StackPlan plan) throws CommandException {
        for (PlanStep step : plan.steps()) {
            if (step instanceof PlanStep.Create && step.subject().kind() == ObjectKind.NETWORK) {
                throw needsDeploy(step.subject() + " does not exist yet");
            }
        }
    }

    private CommandException needsDeploy(String obstacle) {
        return CommandException.error("run --build cannot use the file's version of service " + deployed.name()
                + " without changing the stack, because " + obstacle
                + "; deploy first, or let the deploy run the command with x-pre-deploy");
    }

    /** A standby that the file no longer declares can still take over, so the command must still stop before that. */
    private static ServiceSpec withDeployedLease(ServiceSpec spec, ServiceSpec live) {
        if (live.timings().lease().isEmpty()) {
            return spec;
        }
        var labels = new TreeMap<>(ProjectLabels.withoutAny(live).labels());
        labels.putAll(spec.labels());
        return spec.withLabels(labels).withTimings(live.timings());
    }
}
