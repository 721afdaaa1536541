package io.stackctl.e2e;

import static java.util.Objects.requireNonNull;

import com.sun.jdi.AbsentInformationException;
import com.sun.jdi.Bootstrap;
import com.sun.jdi.Location;
import com.sun.jdi.Method;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Kills a daemon before each line of some methods, once for each line, and starts it again. It attaches as a debugger. */
final class StepKiller implements AutoCloseable {
    private final Installation node;
    private final Map<String, Set<String>> methods;
    private final Set<String> killedAt = ConcurrentHashMap.newKeySet();
    private final ListeningConnector connector = Bootstrap.virtualMachineManager().listeningConnectors().stream()
            .filter(candidate -> candidate.transport().name().equals("dt_socket"))
            .findFirst()
            .orElseThrow();
    private final Map<String, Connector.Argument> arguments = connector.defaultArguments();
    private final Thread thread;

    /** {@code methods} has the methods' names by the name of their class. */
    StepKiller(Installation node, Map<String, Set<String>> methods) throws Exception {
        this.node = node;
        this.methods = methods;
        requireNonNull(arguments.get("localAddress")).setValue("127.0.0.1");
        requireNonNull(arguments.get("port")).setValue(Integer.toString(FreePorts.next()));
        connector.startListening(arguments);
        node.stopDaemon();
        node.restartDaemon(Map.of(
                "STACKD_JAVA_OPTIONS",
                "-XX:TieredStopAtLevel=1 -agentlib:jdwp=transport=dt_socket,address=127.0.0.1:"
                        + requireNonNull(arguments.get("port")).value()));
        thread = Thread.ofPlatform().daemon().start(this::run);
        node.awaitDaemon();
    }

    /** Returns the lines at which the daemon was killed since the last call. Each of them can kill it again. */
    Set<String> takeKills() {
        Set<String> lines = new TreeSet<>(killedAt);
        killedAt.clear();
        return lines;
    }

    private void run() {
        try {
            while (true) {
                awaitNewLine(connector.accept(arguments));
                node.killDaemon();
                node.restartDaemon();
            }
        } catch (InterruptedException | VMDisconnectedException _) {
            // The test is over.
        } catch (IOException | IllegalConnectorArgumentsException | AbsentInformationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private void awaitNewLine(VirtualMachine daemon) throws InterruptedException, AbsentInformationException {
        for (String name : methods.keySet()) {
            var request = daemon.eventRequestManager().createClassPrepareRequest();
            request.addClassFilter(name);
            request.enable();
        }
        while (true) {
            EventSet events = daemon.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof ClassPrepareEvent prepared) {
                    for (Method method : prepared.referenceType().methods()) {
                        if (requireNonNull(methods.get(prepared.referenceType().name()))
                                .contains(method.name())) {
                            for (Location line : method.allLineLocations()) {
                                daemon.eventRequestManager()
                                        .createBreakpointRequest(line)
                                        .enable();
                            }
                        }
                    }
                } else if (event instanceof BreakpointEvent reached
                        && killedAt.add(reached.location().method().name() + ":"
                                + reached.location().lineNumber())) {
                    return;
                }
            }
            events.resume();
        }
    }

    @Override
    public void close() throws IOException, IllegalConnectorArgumentsException {
        thread.interrupt();
        connector.stopListening(arguments);
    }
}
