package io.stackctl.spec;

/** What a service's name resolves to: a virtual IP, or the addresses of its tasks (DNS round-robin). */
public enum EndpointMode {
    VIP,
    DNSRR
}
