package io.stackctl.node.network;

import io.stackctl.node.agent.probe.ProbeLimits;
import io.stackctl.node.tunnel.Inet;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Ipv6Address;
import io.stackctl.view.NodePicture;
import io.stackctl.view.Transit;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Predicate;

/*
 * Managers call a node lost when its daemon is silent. Its machine may be well: then kernel and containers go on with every open connection.
 * Only where the machine does not answer either, those who are connected there would wait for as long as their own patience lasts.
 */
/** Finds out which of the lost nodes have lost their machine, and says whose answers nobody has to wait for any more. */
final class LostMachines {
    private final Predicate<Ipv4Address> answers;
    private final Consumer<SortedSet<Ipv4Address>> onGone;
    private final Consumer<SortedSet<Ipv6Address>> onGoneIpv6;
    private Optional<NodePicture> next = Optional.empty();
    private boolean looking;
    /** Those that were told; of the looking thread alone. */
    private final TreeSet<Ipv4Address> gone = new TreeSet<>();

    /**
     * @param answers whether a machine does, by its address between nodes
     * @param onGone hears the addresses of such machines and of their tasks
     */
    LostMachines(Predicate<Ipv4Address> answers, Consumer<SortedSet<Ipv4Address>> onGone) {
        this(answers, onGone, _ -> {});
    }

    /** {@code onGoneIpv6}: hears those of IPv6 that their tasks have. */
    LostMachines(
            Predicate<Ipv4Address> answers,
            Consumer<SortedSet<Ipv4Address>> onGone,
            Consumer<SortedSet<Ipv6Address>> onGoneIpv6) {
        this.answers = answers;
        this.onGone = onGone;
        this.onGoneIpv6 = onGoneIpv6;
    }

    /** Returns at once: to ask them may take a while. One that still answers is asked again with the next call. */
    void look(NodePicture picture) {
        if (begins(picture)) {
            Thread.ofVirtual().name("lost-machines").start(this::run);
        }
    }

    private synchronized boolean begins(NodePicture picture) {
        next = Optional.of(picture);
        boolean begins = !looking;
        looking = true;
        return begins;
    }

    /** Whether everything was looked at that it was told. */
    synchronized boolean isIdle() {
        return !looking;
    }

    private synchronized Optional<NodePicture> take() {
        var taken = next;
        next = Optional.empty();
        looking = taken.isPresent();
        return taken;
    }

    private void run() {
        for (var picture = take(); picture.isPresent(); picture = take()) {
            var lost = new TreeSet<Ipv4Address>(
                    picture.get().transit().map(Transit::down).orElse(Collections.emptySortedSet()));
            gone.retainAll(lost);
            lost.removeAll(gone);
            picture.get().transit().ifPresent(transit -> lost.remove(transit.own()));
            var silent = silent(lost);
            gone.addAll(silent);
            if (!silent.isEmpty()) {
                onGone.accept(GoneAddresses.behind(picture.get(), silent));
                onGoneIpv6.accept(GoneAddresses.ipv6Behind(picture.get(), silent));
            }
        }
    }

    private SortedSet<Ipv4Address> silent(Collection<Ipv4Address> lost) {
        var silent = Collections.synchronizedSortedSet(new TreeSet<Ipv4Address>());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            lost.forEach(node -> threads.execute(() -> {
                if (!answers.test(node)) {
                    silent.add(node);
                }
            }));
        }
        return Immutable.sorted(silent);
    }

    /** A machine refuses the connection, or takes it, whether its daemon is there or not. */
    static boolean answers(Ipv4Address node) {
        try (var socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(Inet.of(node), ProbeLimits.PORT), (int) ProbeLimits.CONNECT.toMillis());
            return true;
        } catch (ConnectException refused) {
            return String.valueOf(refused.getMessage()).contains("refused");
        } catch (IOException silence) {
            return false;
        }
    }
}
