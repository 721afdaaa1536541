package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.DockerSocket;
import io.stackctl.yaml.Yaml;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates {@code x-docker-socket}, which is shorthand for the container label {@link DockerSocket#LABEL}. */
final class DockerSocketExtension {
    static final String KEY = "x-docker-socket";

    private static final List<String> VALUES = List.of(DockerSocket.CLUSTER.text(), DockerSocket.ENGINE.text());

    private DockerSocketExtension() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        return value instanceof Yaml.Scalar
                        && Normalizers.scalarText(value)
                                .filter(VALUES::contains)
                                .isPresent()
                ? Optional.of(value)
                : context.reject(
                        value.span(),
                        Code.INVALID_VALUE,
                        "`" + KEY + "` must be `cluster` or `engine`",
                        "use `engine` for the node's plain Docker Engine");
    }

    /**
     * Returns the service's container labels. {@code x-docker-socket} overrides an explicit label: {@code engine} sets
     * the label, and the default, {@code cluster}, removes it.
     */
    static SortedMap<String, String> labels(ValueReader service) {
        var labels = new TreeMap<>(service.pairs("labels"));
        service.located(KEY).map(Located::value).ifPresent(socket -> {
            if (socket.equals(DockerSocket.ENGINE.text())) {
                labels.put(DockerSocket.LABEL, socket);
            } else {
                labels.remove(DockerSocket.LABEL);
            }
        });
        return Collections.unmodifiableSortedMap(labels);
    }
}
