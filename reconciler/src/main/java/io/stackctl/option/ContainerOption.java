package io.stackctl.option;

import io.stackctl.spec.ContainerSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A single-valued container setting that is passed from a compose file to the engine unchanged. Plans, exports and the
 * request to the engine iterate over {@link #all}, so they need no code for a new option.
 */
public sealed interface ContainerOption permits NumberOption, TextOption {
    /** The key in a compose file's service. */
    String key();

    /** The field of {@code HostConfig} in the engine's request to create a container. */
    String engineField();

    /** Returns the option's value, a {@link Long} or a {@link String}, or empty if the engine's default applies. */
    Optional<?> value(ContainerSpec container);

    /** Whether Docker's service spec has the option too, under the name {@link #engineField}. */
    default boolean inServiceSpec() {
        return false;
    }

    static List<ContainerOption> all() {
        return Stream.<ContainerOption>concat(Stream.of(NumberOption.values()), Stream.of(TextOption.values()))
                .toList();
    }
}
