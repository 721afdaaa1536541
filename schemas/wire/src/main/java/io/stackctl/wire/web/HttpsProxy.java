package io.stackctl.wire.web;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The proxy that {@code HTTPS_PROXY} names. It is also the authenticator for that proxy, and for nothing else. */
final class HttpsProxy extends Authenticator {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int MAX_PORT = 65_535;

    private final URI address;

    private HttpsProxy(URI address) {
        this.address = address;
    }

    /** Returns empty if the variables name no proxy, or exempt the target. Plain HTTP requests never use a proxy. */
    static Optional<HttpsProxy> of(Map<String, String> environment, URI target) throws IOException {
        var text = variable(environment, "HTTPS_PROXY");
        if (text.isEmpty()
                || !"https".equals(target.getScheme())
                || isExempt(variable(environment, "NO_PROXY"), target)) {
            return Optional.empty();
        }
        // The value can contain a password, so the error neither quotes it nor has a cause.
        var invalid = new IOException("$HTTPS_PROXY is invalid: expected http://[USER:PASSWORD@]HOST[:PORT]");
        try {
            var address = new URI(text.contains("://") ? text : "http://" + text);
            if (!"http".equalsIgnoreCase(address.getScheme())
                    || address.getHost() == null
                    || address.getPort() > MAX_PORT) {
                throw invalid;
            }
            return Optional.of(new HttpsProxy(address));
        } catch (URISyntaxException _) {
            throw invalid;
        }
    }

    /** As in curl, the lowercase name takes precedence. */
    private static String variable(Map<String, String> environment, String name) {
        var lower = environment.getOrDefault(name.toLowerCase(Locale.ROOT), "").strip();
        return lower.isEmpty() ? environment.getOrDefault(name, "").strip() : lower;
    }

    private static boolean isExempt(String list, URI target) {
        var host = String.valueOf(target.getHost()).toLowerCase(Locale.ROOT);
        var withPort = host + ":" + (target.getPort() < 0 ? HTTPS_PORT : target.getPort());
        return Stream.of(list.toLowerCase(Locale.ROOT).split("[,\\s]+", -1))
                .filter(entry -> !entry.isEmpty())
                .anyMatch(entry -> entry.equals("*")
                        || inDomain(host, entry)
                        || inDomain(withPort, entry)
                        || inRange(host, entry));
    }

    private static boolean inDomain(String host, String entry) {
        return ("." + host).endsWith("." + entry.replaceFirst("^\\*?\\.", ""));
    }

    /** Compares literal addresses only. Names are not resolved, because behind a proxy that may be impossible. */
    private static boolean inRange(String host, String entry) {
        var parts = entry.split("/", 2);
        try {
            var actual = InetAddress.ofLiteral(host).getAddress();
            var network = InetAddress.ofLiteral(parts[0]).getAddress();
            int hostBits = parts.length == 1 ? 0 : network.length * Byte.SIZE - Integer.parseUnsignedInt(parts[1]);
            return actual.length == network.length
                    && new BigInteger(1, actual).xor(new BigInteger(1, network)).bitLength() <= hostBits;
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }

    Proxy proxy() {
        return new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(address.getHost(), port()));
    }

    /** HOST:PORT, without the credentials. */
    String endpoint() {
        return address.getHost() + ":" + port();
    }

    private int port() {
        return address.getPort() < 0 ? HTTP_PORT : address.getPort();
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
        if (getRequestorType() != RequestorType.PROXY || address.getRawUserInfo() == null) {
            return null;
        }
        var parts = address.getRawUserInfo().split(":", 2);
        return new PasswordAuthentication(
                decoded(parts[0]), decoded(parts.length == 2 ? parts[1] : "").toCharArray());
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
