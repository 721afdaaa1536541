package io.stackctl.cli.framework;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;

/** Handles a signal until it is closed. It uses reflection, because javac warns about every direct use of {@code sun.misc.Signal}. */
public final class SignalTrap implements AutoCloseable {
    private final Method handle;
    private final Object signal;
    private final Object previous;

    private SignalTrap(String name, Runnable callback) throws ReflectiveOperationException {
        var signalType = Class.forName("sun.misc.Signal");
        var handlerType = Class.forName("sun.misc.SignalHandler");
        var handler =
                Proxy.newProxyInstance(SignalTrap.class.getClassLoader(), new Class<?>[] {handlerType}, (_, _, _) -> {
                    callback.run();
                    return null;
                });
        handle = signalType.getMethod("handle", signalType, handlerType);
        signal = signalType.getConstructor(String.class).newInstance(name);
        previous = handle.invoke(null, signal, handler);
    }

    /** Runs the callback on a new thread for each signal, such as {@code INT}. Empty if the JVM cannot handle that signal. */
    public static Optional<SignalTrap> set(String name, Runnable callback) {
        try {
            return Optional.of(new SignalTrap(name, callback));
        } catch (ReflectiveOperationException unsupported) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        try {
            handle.invoke(null, signal, previous);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("cannot restore the handler of " + signal, impossible);
        }
    }
}
