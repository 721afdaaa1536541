package io.stackctl.node.agent.task;

import io.stackctl.cluster.ServiceId;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.spec.ImageRegistry;
import io.stackctl.spec.Immutable;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.RegistryLoginMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Holds the registry credentials for this node's tasks. They are kept in memory and never written to disk. */
public final class RegistryCredentialCache {
    private volatile SortedMap<Key, RegistryLogin> credentials = Immutable.emptyMap();

    /** The service and registry that the credentials belong to. */
    public record Key(ServiceId service, String registry) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::service).thenComparing(Key::registry);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    public static SortedMap<Key, RegistryLogin> read(List<RegistryLoginMessage> messages) throws DecodeException {
        var logins = new TreeMap<Key, RegistryLogin>();
        for (var message : messages) {
            try {
                logins.put(
                        new Key(new ServiceId(message.getServiceId()), message.getRegistry()),
                        new RegistryLogin(message.getLogin()));
            } catch (IllegalArgumentException invalid) {
                throw new DecodeException(String.valueOf(invalid.getMessage()), invalid);
            }
        }
        return logins;
    }

    Optional<RegistryLogin> find(ServiceId service, String image) {
        return Optional.ofNullable(credentials.get(new Key(service, ImageRegistry.of(image))));
    }

    public void replace(Map<Key, RegistryLogin> latest) {
        credentials = Immutable.sorted(latest);
    }
}
