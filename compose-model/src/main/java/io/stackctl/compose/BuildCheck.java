package io.stackctl.compose;

import io.stackctl.compose.model.Build;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.FileUse;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import java.util.Optional;

/**
 * Checks a service's {@code build} against the rest of the file. The files in the build context are checked later, when
 * the image is built.
 */
final class BuildCheck {
    private final ComposeFile file;
    private final Diagnostics.Collector diagnostics;

    BuildCheck(ComposeFile file, Diagnostics.Collector diagnostics) {
        this.file = file;
        this.diagnostics = diagnostics;
    }

    void check(Service service, Build build) {
        service.image()
                .filter(image -> image.value().contains("@"))
                .ifPresent(image -> report(
                        image.span(),
                        Code.INVALID_IMAGE,
                        "an image that is built cannot have a digest",
                        "remove the digest, or remove `build`"));
        if (build.inline().isPresent()) {
            build.dockerfile()
                    .ifPresent(dockerfile -> report(
                            dockerfile.span(),
                            Code.CONFLICTING_KEYS,
                            "`build` has both `dockerfile` and `dockerfile_inline`",
                            "keep one of them"));
        }
        build.secrets().forEach(this::checkSecret);
        build.platforms().stream()
                .filter(platform -> PlatformName.parse(platform).isEmpty())
                .forEach(platform -> report(
                        build.span(),
                        Code.INVALID_VALUE,
                        "`" + platform + "` is not a valid platform",
                        "for example, `linux/amd64`"));
        for (String context : build.contexts().values()) {
            if (context.startsWith(Build.SERVICE_CONTEXT)) {
                String name = context.substring(Build.SERVICE_CONTEXT.length());
                if (Optional.ofNullable(file.services().get(name))
                        .flatMap(Service::build)
                        .isEmpty()) {
                    report(
                            build.span(),
                            Code.UNDEFINED_REFERENCE,
                            "`additional_contexts` names service `" + name + "`, which builds no image",
                            "name a service with `build`, and activate its profile");
                }
            }
        }
    }

    private void checkSecret(FileUse use) {
        String name = use.source().value();
        FileObject secret = file.secrets().get(name);
        if (secret == null) {
            report(
                    use.span(),
                    Code.UNDEFINED_REFERENCE,
                    "the build uses the secret `" + name + "`, which the file does not define",
                    "define it under the top-level `secrets`");
        } else if (secret.file().isEmpty() && secret.variable().isEmpty()) {
            report(
                    use.span(),
                    Code.INVALID_VALUE,
                    "a build cannot read the secret `" + name + "` from the cluster",
                    "define it with `file` or `environment`");
        }
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
