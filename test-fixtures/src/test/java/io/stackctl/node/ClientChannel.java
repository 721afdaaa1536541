package io.stackctl.node;

import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.trust.PeerAddress;
import io.stackctl.node.trust.TrustException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.util.Base64;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** Opens raw channels to a manager that present a client certificate from any issuer. */
public record ClientChannel(EventLoops loops, String roots) {
    private static final String KEY = "-----BEGIN PRIVATE KEY-----";

    /** A certificate and its key, as PEM. */
    public record Shown(String chain, String key) {
        public interface Signs {
            String sign(byte[] request) throws TrustException;
        }

        /** Parses the contents of a client certificate file that the CLI created. */
        public static Shown of(String text) {
            int at = text.indexOf(KEY);
            return new Shown(text.substring(0, at), text.substring(at));
        }

        public static Shown made(Signs authority) throws Exception {
            var keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
            var request = new JcaPKCS10CertificationRequestBuilder(new X500Principal("CN=x"), keys.getPublic())
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            return new Shown(
                    authority.sign(request.getEncoded()),
                    KEY + "\n"
                            + Base64.getMimeEncoder()
                                    .encodeToString(keys.getPrivate().getEncoded())
                            + "\n-----END PRIVATE KEY-----\n");
        }
    }

    ManagedChannel dial(PeerAddress address, Shown shown) throws Exception {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .channelType(loops.socketType())
                .eventLoopGroup(loops.group())
                .overrideAuthority("swarm-manager")
                .sslContext(GrpcSslContexts.configure(SslContextBuilder.forClient(), SslProvider.JDK)
                        .protocols("TLSv1.3")
                        .keyManager(stream(shown.chain()), stream(shown.key()))
                        .trustManager(stream(roots))
                        .build())
                .build();
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }
}
