package io.stackctl.cluster;

import io.stackctl.spec.ContentVersion;

/**
 * The credentials for one registry, encrypted with the cluster's key.
 *
 * @param version a fingerprint that allows comparing credentials without revealing them
 */
public record SealedLogin(ContentVersion version, Bytes sealed) {}
