package io.stackctl.node.store;

import com.alipay.sofa.jraft.core.NodeImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps SIGUSR2 for the JVM, whose flight recorder uses it to suspend threads. jraft installs its own handler when its
 * node class loads, to write dump files to the working directory. A recording would then capture almost nothing and
 * fill the directory.
 */
final class ProfilerSignal {
    private static final Logger LOG = LoggerFactory.getLogger(ProfilerSignal.class);

    static {
        loadRaft();
    }

    private ProfilerSignal() {}

    /** Triggers this class's initializer, which restores the JVM's handler once per process. */
    static void preserve() {}

    private static void loadRaft() {
        try {
            var previous = install(ignoreHandler());
            try {
                Class.forName(NodeImpl.class.getName());
            } finally {
                install(previous);
            }
        } catch (ReflectiveOperationException unavailable) {
            LOG.debug("cannot keep jraft from handling SIGUSR2", unavailable);
        }
    }

    /**
     * Installs the handler and returns the previous one. Uses reflection because the compiler warns about every use of
     * sun.misc.
     */
    static Object install(Object handler) throws ReflectiveOperationException {
        var signals = Class.forName("sun.misc.Signal");
        var signal = signals.getConstructor(String.class).newInstance("USR2");
        return signals.getMethod("handle", signals, Class.forName("sun.misc.SignalHandler"))
                .invoke(null, signal, handler);
    }

    static Object ignoreHandler() throws ReflectiveOperationException {
        return Class.forName("sun.misc.SignalHandler").getField("SIG_IGN").get(null);
    }
}
