package io.stackctl.cluster;

import io.stackctl.spec.Immutable;
import java.util.Map;
import java.util.SortedMap;

/**
 * The credentials with which nodes pull a service's images. Only the newest credentials per registry are kept, so a
 * rollback does not restore a password that may no longer be valid.
 *
 * @param registries the credentials by registry host
 */
public record ServiceLogins(ServiceId service, SortedMap<String, SealedLogin> registries) {
    public ServiceLogins {
        registries = Immutable.sorted((Map<String, SealedLogin>) registries);
    }
}
