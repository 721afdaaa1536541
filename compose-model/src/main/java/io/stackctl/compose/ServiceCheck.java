package io.stackctl.compose;

import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.compose.model.FileUse;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Mount;
import io.stackctl.compose.model.Port;
import io.stackctl.compose.model.Security;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Checks one service against the rest of the file. */
final class ServiceCheck {
    private static final String DEFAULT_NETWORK = "default";
    private static final Set<String> MOUNT_TYPES = Set.of("volume", "bind", "tmpfs", "npipe");

    private final ComposeFile file;
    private final Service service;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    ServiceCheck(ComposeFile file, Service service, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.file = file;
        this.service = service;
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    void check() {
        checkImage();
        service.networks().stream()
                .filter(attachment -> !attachment.network().value().equals(DEFAULT_NETWORK))
                .forEach(attachment -> requireDefined(
                        "network", attachment.network(), file.networks().keySet()));
        service.mounts().forEach(this::checkMount);
        checkFileUses("secret", service.secrets(), file.secrets());
        checkFileUses("config", service.configs(), file.configs());
        service.security().credentialSpec().ifPresent(this::checkCredentialSpec);
        service.access()
                .platform()
                .filter(platform -> PlatformName.parse(platform.value()).isEmpty())
                .ifPresent(platform -> report(
                        platform.span(),
                        Code.INVALID_VALUE,
                        "`" + platform.value() + "` is not a valid platform",
                        "for example, `linux/amd64`"));
        if (dialect != ComposeDialect.DOCKER_STACK) {
            checkDuplicateTargets();
            service.ports().forEach(this::checkPort);
        }
        service.healthcheck()
                .filter(check -> check.disable() && !check.test().isEmpty())
                .ifPresent(check -> report(
                        check.span(),
                        Code.CONFLICTING_KEYS,
                        "`healthcheck` has both `test` and `disable`",
                        "keep one of them"));
    }

    private void checkImage() {
        if (service.image().isEmpty()) {
            if (service.build().isPresent()) {
                return;
            }
            Span serviceSpan = YamlPath.of("services", service.name())
                    .find(file.tree())
                    .map(Yaml::span)
                    .orElse(service.span());
            if (diagnostics.hasErrorWithin(serviceSpan)) {
                return; // the image may be present but invalid, which has already been reported
            }
            report(service.span(), Code.MISSING_IMAGE, "service `" + service.name() + "` has no image", "add `image:`");
        } else if (ImageReference.parse(service.image().get().value()).isEmpty()) {
            Located<String> image = service.image().get();
            boolean hasUppercase = image.value().chars().anyMatch(Character::isUpperCase);
            report(
                    image.span(),
                    Code.INVALID_IMAGE,
                    "`" + image.value() + "` is not a valid image reference",
                    hasUppercase ? "repository names must be lowercase" : "write [host/]path[:tag][@digest]");
        }
    }

    private void checkMount(Mount mount) {
        String type = mount.type().value();
        Mount.Options options = mount.options();
        if (!MOUNT_TYPES.contains(type)) {
            report(
                    mount.type().span(),
                    Code.INVALID_VOLUME,
                    "mount type `" + type + "` is not supported",
                    "use volume, bind, tmpfs or npipe");
            return;
        }
        options.bind().ifPresent(block -> checkOptionsMatchType("bind", type, block.span()));
        options.volume().ifPresent(block -> checkOptionsMatchType("volume", type, block.span()));
        options.tmpfs().ifPresent(block -> checkOptionsMatchType("tmpfs", type, block.span()));
        if (dialect != ComposeDialect.DOCKER_STACK && mount.target().isEmpty()) {
            report(mount.span(), Code.INVALID_VOLUME, "this mount has no target", "add `target: /path`");
        }
        if (type.equals("tmpfs") && mount.source().isPresent()) {
            report(
                    mount.source().get().span(),
                    Code.INVALID_VOLUME,
                    "a tmpfs mount cannot have a source",
                    "remove `source`");
        }
        if (type.equals("npipe") && mount.source().isEmpty()) {
            report(mount.span(), Code.INVALID_VOLUME, "a named pipe needs a source", "add `source:`");
        }
        if (type.equals("volume")) {
            mount.source()
                    .ifPresent(source ->
                            requireDefined("volume", source, file.volumes().keySet()));
        }
    }

    private void checkOptionsMatchType(String block, String type, Span span) {
        if (!block.equals(type)) {
            report(
                    span,
                    Code.INVALID_VOLUME,
                    "`" + block + "` options cannot be used with type `" + type + "`",
                    "remove these options");
        }
    }

    private void checkFileUses(String kind, List<FileUse> uses, SortedMap<String, FileObject> objects) {
        Map<String, Span> targets = new HashMap<>();
        for (FileUse use : uses) {
            requireDefined(kind, use.source(), objects.keySet());
            String target = use.target().map(Located::value).orElse(use.source().value());
            Span earlier = targets.putIfAbsent(target, use.span());
            if (earlier != null) {
                diagnostics.add(Diagnostic.at(
                                use.span(), Code.DUPLICATE_TARGET, "two " + kind + "s have the target `" + target + "`")
                        .withRelated(earlier, "first used here"));
            }
        }
    }

    private void checkCredentialSpec(Security.CredentialSpec spec) {
        List<String> sources = new ArrayList<>();
        spec.config().ifPresent(_ -> sources.add("`config`"));
        spec.file().ifPresent(_ -> sources.add("`file`"));
        spec.registry().ifPresent(_ -> sources.add("`registry`"));
        if (sources.size() > 1) {
            report(
                    spec.span(),
                    Code.CONFLICTING_KEYS,
                    "`credential_spec` has " + String.join(" and ", sources),
                    "keep one of them");
        }
        spec.config()
                .ifPresent(config ->
                        requireDefined("config", config, file.configs().keySet()));
    }

    private void checkDuplicateTargets() {
        Map<String, Span> targets = new HashMap<>();
        for (Mount mount : service.mounts()) {
            Span earlier = targets.putIfAbsent(mount.target(), mount.span());
            if (earlier != null) {
                diagnostics.add(Diagnostic.at(
                                mount.span(),
                                Code.DUPLICATE_TARGET,
                                "two mounts have the target `" + mount.target() + "`")
                        .withRelated(earlier, "first used here"));
            }
        }
    }

    private void checkPort(Port port) {
        long target = port.target().orElse(0L);
        long published = port.published().orElse(0L);
        if (target < 1 || target > 65_535 || published < 0 || published > 65_535) {
            report(
                    port.span(),
                    Code.INVALID_PORT,
                    "a port must be between 1 and 65535",
                    "`target` is the container port");
        }
    }

    private void requireDefined(String kind, Located<String> reference, Set<String> known) {
        if (known.contains(reference.value())) {
            return;
        }
        Optional<String> suggestion = diagnostics.didYouMean(reference.value(), known);
        String section = kind + "s";
        diagnostics.add(Diagnostic.at(
                        reference.span(),
                        Code.UNDEFINED_REFERENCE,
                        "service `" + service.name() + "` uses the " + kind + " `" + reference.value()
                                + "`, which the file does not define")
                .withLabel(suggestion.orElse("define it under the top-level `" + section + "`")));
    }

    private void report(Span span, Code code, String message, String label) {
        diagnostics.add(Diagnostic.at(span, code, message).withLabel(label));
    }
}
