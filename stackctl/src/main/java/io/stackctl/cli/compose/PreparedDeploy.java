package io.stackctl.cli.compose;

import io.stackctl.cli.binds.LargeUpload;
import io.stackctl.cli.binds.PlanNotes;
import io.stackctl.cli.build.EarlyGate;
import io.stackctl.cli.build.ProjectImages;
import io.stackctl.cli.ci.SourceLocation;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.Bytes;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A deploy request, and what the later steps need from its compose files.
 *
 * @param wholeStack the stack with all active services, selected or not
 * @param fileToBuild the merged compose file; present only if its images are to be built
 * @param notes notes for the plan about a project's bind mounts
 * @param honoredKeys the keys that Docker ignores but stackctl applies, each with its location
 * @param locations each service's location in the files, by short name
 * @param secretValues the contents of all secrets of {@code wholeStack}, which no output may show
 */
public record PreparedDeploy(
        Requests.Deploy request,
        StackSpec wholeStack,
        Optional<ComposeFile> fileToBuild,
        List<LargeUpload> largeUploads,
        PlanNotes notes,
        Unchanged unchanged,
        List<String> honoredKeys,
        SortedMap<String, SourceLocation> locations,
        ViolationLocator locator,
        List<Bytes> secretValues,
        InputReport inputs) {
    /** Adds the files and variables that were read, so that the manager checks them against the last deploy's. */
    public PreparedDeploy withInputs(ClusterClient client) throws ClusterException, InterruptedException {
        return withRequest(
                request.withSettings(request.settings().withInputs(inputs.complete(client, request.stack()))));
    }

    public PreparedDeploy withRequest(Requests.Deploy other) {
        return with(other, unchanged);
    }

    private PreparedDeploy with(Requests.Deploy other, Unchanged counts) {
        return new PreparedDeploy(
                other,
                wholeStack,
                fileToBuild,
                largeUploads,
                notes,
                counts,
                honoredKeys,
                locations,
                locator,
                secretValues,
                inputs);
    }

    /** Returns every note in the released wording, on which scripts may depend. */
    public List<String> jsonNotes() {
        return Stream.concat(honoredKeys.stream().map("! now honoured: "::concat), notes.json().stream())
                .toList();
    }

    /** Returns the notes for people about a plan with these steps. */
    public List<String> textNotes(List<PlanStep> steps) {
        return Stream.of(
                        honoredKeyNotes(steps),
                        notes.text(),
                        unchanged.line().stream().toList())
                .flatMap(List::stream)
                .toList();
    }

    /** Returns a note for each honored key, but only if the steps create a service, so that they are not repeated for every update. */
    public List<String> honoredKeyNotes(List<PlanStep> steps) {
        boolean createsService = steps.stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Create && step.subject().kind() == ObjectKind.SERVICE);
        return createsService
                ? honoredKeys.stream()
                        .map(key -> "Note: applied here, but ignored by docker stack: " + key)
                        .toList()
                : List.of();
    }

    /** Returns the gate that this deploy must pass before it builds or uploads. It makes no request until then. */
    public EarlyGate earlyGate(ClusterClient client, EarlyGate.Prompt prompt, Predicate<StackPlan> isSubmitted) {
        return new EarlyGate(
                () -> {
                    checkSkippedServices(client);
                    return withInputs(client).request();
                },
                prompt,
                isSubmitted);
    }

    /** Builds and uploads without checking the hazards first. */
    public PreparedDeploy buildAndUpload(
            CommandContext context, ClusterClient client, ProjectImages.Delivery delivery, boolean quiet)
            throws CommandException, ClusterException, InterruptedException {
        return buildAndUpload(context, client, delivery, quiet, Optional.empty());
    }

    /**
     * With {@code --build} or {@code --project}, builds and delivers the images, uploads large bind-mounted files, and
     * returns the deploy with its services pinned to those images. It also has the tokens that were accepted at the gate.
     */
    public PreparedDeploy buildAndUpload(
            CommandContext context,
            ClusterClient client,
            ProjectImages.Delivery delivery,
            boolean quiet,
            Optional<EarlyGate> gate)
            throws CommandException, ClusterException, InterruptedException {
        if (fileToBuild.isEmpty()) {
            return this;
        }
        var uploads = delivery == ProjectImages.Delivery.NONE ? List.<LargeUpload>of() : largeUploads;
        var images = new ProjectImages(context, client, delivery, quiet);
        var pinned = images.resolve(fileToBuild.get(), wholeStack, request, !uploads.isEmpty(), gate);
        for (var upload : uploads) {
            upload.send(context, client, request.stack().name(), quiet);
        }
        return with(pinned, new Unchanged(unchanged.binds(), images.unchangedCount()));
    }

    /** Fails if the request conflicts with a service that it skips. The result holds only under the stack's lock. */
    public void checkSkippedServices(ClusterClient client)
            throws CommandException, ClusterException, InterruptedException {
        var skipped = request.settings().skippedServices();
        if (skipped.isEmpty()) {
            return;
        }
        var refusals = new SkippedServiceCheck(
                        wholeStack, deployedServices(client, request.stack().name()))
                .refusals(request.stack().services(), skipped);
        if (!refusals.isEmpty()) {
            throw CommandException.error(String.join("\n", refusals));
        }
    }

    static List<ServiceSpec> deployedServices(ClusterClient client, String stack)
            throws ClusterException, InterruptedException {
        return client.services(Optional.of(stack), List.of()).services().stream()
                .map(ServiceState::spec)
                .toList();
    }

    /** Adds the location in the compose files to each setting that the caller's role may not use. Returns any other failure unchanged. */
    public ClusterException withLocations(CommandContext context, ClusterException refused) {
        if (refused.violations().isEmpty()) {
            return refused;
        }
        var details = new ArrayList<>(refused.details());
        for (var violation : refused.violations()) {
            var span = locator.locate(violation);
            var text = violation.text();
            span.ifPresent(location -> details.replaceAll(line -> line.equals(text) ? location + ": " + text : line));
            context.ciWorkflowCommands()
                    .ifPresent(commands -> commands.annotate(
                            "error", span.map(DiagnosticAnnotations::location), "not permitted", text));
        }
        return new ClusterException(refused.reason(), String.valueOf(refused.getMessage()), details);
    }
}
