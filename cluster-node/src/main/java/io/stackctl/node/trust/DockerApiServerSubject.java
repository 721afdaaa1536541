package io.stackctl.node.trust;

import io.netty.util.NetUtil;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * The subject of a manager's Docker API server certificate. Docker clients verify the name that they dialed, which node
 * certificates do not contain. This certificate is valid only for TLS server authentication and grants no access to any
 * node.
 *
 * @param names the host's names and addresses
 */
public record DockerApiServerSubject(NodeId node, List<String> names, ClusterId cluster) implements CertificateHolder {
    static final String UNIT = "docker-api";

    public DockerApiServerSubject {
        names = names.stream()
                .map(DockerApiServerSubject::canonical)
                .distinct()
                .sorted()
                .toList();
    }

    static boolean isAddress(String name) {
        return NetUtil.isValidIpV4Address(name) || NetUtil.isValidIpV6Address(name);
    }

    /** Normalizes IPv6 addresses, which have many notations. */
    private static String canonical(String name) {
        return Optional.ofNullable(NetUtil.createInetAddressFromIpAddressString(name))
                .map(InetAddress::getHostAddress)
                .orElse(name);
    }

    static List<String> names(X509Certificate certificate) throws CertificateParsingException {
        return Optional.ofNullable(certificate.getSubjectAlternativeNames()).orElse(List.of()).stream()
                .map(name -> String.valueOf(name.getLast()))
                .toList();
    }

    @Override
    public String unit() {
        return UNIT;
    }

    @Override
    public String name() {
        return node.value();
    }

    @Override
    public List<String> subjectAlternativeNames() {
        return names;
    }
}
