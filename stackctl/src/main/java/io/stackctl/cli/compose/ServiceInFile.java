package io.stackctl.cli.compose;

import io.stackctl.cli.build.BuildFingerprint;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.List;
import java.util.Optional;

/**
 * What the compose files say about the image of a deployed service. Reading it packs no bound files and asks no manager.
 *
 * @param build how the image is built, by this service or another
 */
public record ServiceInFile(String image, Optional<Build> build, ComposeFile file) {
    /** Whether the files are meant for the service's stack: the user has named them, or they are the project of that name. */
    public static boolean filesApplyTo(CommandContext context, FileSelection files, ServiceState deployed) {
        return deployed.stackName()
                .filter(stack ->
                        files.hasFiles() || (isOfProject(deployed) && LocalProject.isNamed(context, files, stack)))
                .isPresent();
    }

    public static boolean isOfProject(ServiceState deployed) {
        return ProjectLifecycle.applies(deployed.spec())
                || deployed.spec().labels().containsKey(ProjectLabels.ORIGIN);
    }

    /** Empty if the files do not define the service. */
    public static Optional<ServiceInFile> read(CommandContext context, FileSelection files, ServiceState deployed)
            throws CommandException {
        ComposeDialect dialect = isOfProject(deployed) ? ComposeDialect.PROJECT : ComposeDialect.STACKCTL_WITH_BUILDS;
        var input = new ComposeInput(context, files.applyTo(new ComposeFileOption()), dialect, deployed.stackName());
        input.activate(input.serviceProfiles().getOrDefault(deployed.shortName(), List.of()));
        ComposeFile file = input.forDeploy();
        StackSpec stack =
                input.convert(deployed.stackName().orElseThrow(), file).stack().orElseThrow();
        Optional<ServiceSpec> found = stack.services().stream()
                .filter(spec -> spec.name().equals(deployed.name()))
                .findFirst();
        return found.map(
                spec -> new ServiceInFile(spec.container().image(), BuildFingerprint.buildOf(spec, stack, file), file));
    }
}
