package io.stackctl.compose.model;

import io.stackctl.yaml.Span;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One entry of a service's {@code volumes}.
 *
 * @param options the option blocks that were specified; each applies to one mount type
 * @param project present for a bind mount in a file that is deployed with {@code --project}
 */
public record Mount(
        Span span,
        Located<String> type,
        Optional<Located<String>> source,
        String target,
        boolean readOnly,
        Options options,
        Optional<ProjectBind> project) {

    /**
     * The settings that determine how a project's bind mount is deployed.
     *
     * @param written the source before it was made absolute
     * @param choice the value of {@code x-bind}
     * @param owner the value of {@code x-owner}
     */
    public record ProjectBind(String written, Optional<Located<String>> choice, Optional<Located<String>> owner) {}

    /** The option blocks. {@code consistency} does not apply to Linux and is only passed through to Docker. */
    public record Options(
            Optional<String> consistency,
            Optional<BindOptions> bind,
            Optional<VolumeOptions> volume,
            Optional<TmpfsOptions> tmpfs) {}

    public record BindOptions(Span span, Optional<String> propagation, boolean createSource) {}

    public record VolumeOptions(
            Span span, boolean noCopy, Optional<String> subpath, SortedMap<String, String> labels) {}

    /**
     * Options for tmpfs. {@code size} is in bytes and absent for no limit; {@code mode} is the directory's permissions.
     */
    public record TmpfsOptions(Span span, Optional<Long> size, Optional<Long> mode) {}
}
