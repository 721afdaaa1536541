package io.stackctl.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** HTTPS on sockets that the caller has connected, in a lab's network namespace and to a node of its choice. */
final class HttpsClient {
    private static final Pattern SUCCESS = Pattern.compile("(?s)HTTP/1.1 200 .*Content-Length: (\\d+)");

    private final String domain;
    private final SSLContext tls;
    private final Set<BigInteger> certificates = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<Instant> firstResponse = new CompletableFuture<>();

    interface Connection {
        /** Returns the body, and fails unless the status is 200. */
        String get(String path) throws IOException;
    }

    /** Trusts only certificates below {@code root}. */
    HttpsClient(String domain, Path root) throws IOException {
        this.domain = domain;
        try (var pem = Files.newInputStream(root)) {
            var roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            roots.setCertificateEntry(
                    "root", CertificateFactory.getInstance("X.509").generateCertificate(pem));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(roots);
            tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    Connection connect(Socket socket) throws IOException {
        var secure = (SSLSocket) tls.getSocketFactory().createSocket(socket, domain, socket.getPort(), true);
        secure.startHandshake();
        certificates.add(((X509Certificate) secure.getSession().getPeerCertificates()[0]).getSerialNumber());
        var in = new DataInputStream(new BufferedInputStream(secure.getInputStream()));
        return path -> {
            secure.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + domain + "\r\n\r\n").getBytes(US_ASCII));
            return readResponse(in);
        };
    }

    private String readResponse(DataInputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        var success = SUCCESS.matcher(head);
        if (!success.lookingAt()) {
            throw new IOException(head.toString());
        }
        var body = new byte[Integer.parseInt(success.group(1))];
        in.readFully(body);
        firstResponse.complete(Instant.now());
        return new String(body, US_ASCII);
    }

    /** The serial numbers of the trusted certificates that the server has presented. */
    Set<BigInteger> certificates() {
        return Set.copyOf(certificates);
    }

    Instant firstResponse() {
        return firstResponse.resultNow();
    }
}
