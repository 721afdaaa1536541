package io.stackctl.cli.client.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.wire.ManagersHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Caches the managers' addresses, as last reported by a manager, in a file. The cache is optional: without it, the CLI
 * contacts the specified manager.
 */
public final class ManagerAddressCache implements ClientInterceptor {
    private final Path file;
    private final AtomicBoolean received = new AtomicBoolean();

    public ManagerAddressCache(Path file) {
        this.file = file;
    }

    /** Returns the specified manager, followed by the cached managers. */
    public static List<HostAddress.Tcp> candidates(HostAddress.Tcp specified) {
        var all = new ArrayList<HostAddress.Tcp>();
        all.add(specified);
        for (var line : specified.managersFile().map(ManagerAddressCache::lines).orElse(List.of())) {
            HostAddress.Tcp.parse("tcp://" + line)
                    .flatMap(found -> found instanceof HostAddress.Tcp tcp ? Optional.of(tcp) : Optional.empty())
                    .map(found -> specified.withAddress(found.host(), found.port()))
                    .filter(found -> !all.contains(found))
                    .ifPresent(all::add);
        }
        return all.subList(0, Math.min(all.size(), Limits.MAX_MANAGERS));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onHeaders(Metadata responseHeaders) {
                                store(responseHeaders.get(ManagersHeader.KEY));
                                super.onHeaders(responseHeaders);
                            }
                        },
                        headers);
            }
        };
    }

    private void store(@Nullable String managers) {
        if (managers == null || managers.isEmpty() || !received.compareAndSet(false, true)) {
            return;
        }
        var lines = List.of(managers.split(","));
        if (lines.equals(lines(file))) {
            return;
        }
        try {
            var temporary =
                    Files.createTempFile(file.toAbsolutePath().resolveSibling("."), file.getFileName() + ".", ".new");
            Files.write(temporary, lines);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException readOnly) {
            // Without the cache, the next command contacts the specified manager, as this command did.
        }
    }
}
