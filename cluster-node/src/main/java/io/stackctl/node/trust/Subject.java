package io.stackctl.node.trust;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The subject of a node certificate.
 *
 * @param incarnation the node's incarnation when the certificate was issued, which grows with each promotion; values
 *     above 1 are stored as a subject alternative name
 */
public record Subject(NodeId node, Node.Role role, int incarnation, ClusterId cluster) implements CertificateHolder {
    static final String MANAGER = "swarm-manager";
    static final String WORKER = "swarm-worker";

    /** Creates the subject of a node that has never been promoted. */
    public Subject(NodeId node, Node.Role role, ClusterId cluster) {
        this(node, role, 1, cluster);
    }

    /**
     * Returns whether this node may be a manager, given a possibly outdated state. A node missing from the state may be
     * new, and a worker may have been promoted since. A promotion raises the certificate's incarnation, so a demoted
     * node's old certificate does not pass.
     */
    boolean mayBeManager(ClusterState state) {
        return role == Node.Role.MANAGER
                && state.nodes()
                        .get(node)
                        .map(stored -> stored.role() == Node.Role.MANAGER || incarnation > stored.incarnation())
                        .orElse(!state.settings().removedNodes().containsKey(node));
    }

    static String unit(Node.Role role) {
        return switch (role) {
            case MANAGER -> MANAGER;
            case WORKER -> WORKER;
        };
    }

    static Subject of(X509Certificate certificate) throws TrustException {
        return switch (CertificateHolder.of(certificate)) {
            case Subject node -> node;
            case Operator operator ->
                throw new TrustException(
                        "expected a node certificate, but this is client certificate " + operator.id());
            case DockerApiServerSubject server ->
                throw new TrustException(
                        "expected a node certificate, but this is the Docker API server certificate of node "
                                + server.node());
        };
    }

    @Override
    public String unit() {
        return unit(role);
    }

    @Override
    public String name() {
        return node.value();
    }

    @Override
    public List<String> subjectAlternativeNames() {
        var hosts = new ArrayList<>(List.of(unit(role), node.value()));
        if (role == Node.Role.MANAGER) {
            hosts.add(Authority.JOIN_NAME);
        }
        if (incarnation > 1) {
            hosts.add(incarnationPrefix(node.value()) + incarnation);
        }
        return hosts;
    }

    /**
     * Reads the incarnation from the certificate; 1 if absent. It is stored as an extra subject alternative name,
     * {@code NODE.INCARNATION}, because an external CA copies the requested names into the certificate unchanged.
     */
    static int incarnation(String node, X509Certificate certificate) throws CertificateParsingException {
        var names =
                Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of());
        return names.stream()
                .map(name -> String.valueOf(name.getLast()))
                .filter(name -> name.startsWith(incarnationPrefix(node)))
                .map(name -> name.substring(incarnationPrefix(node).length()))
                .filter(number -> number.matches("[0-9]{1,9}"))
                .mapToInt(Integer::parseInt)
                .max()
                .orElse(1);
    }

    private static String incarnationPrefix(String node) {
        return node + ".";
    }
}
