package dev.jangada.cli.server;

import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs an action when a second SIGTERM or SIGINT arrives while shutdown hooks are still handling the first. The JVM
 * would ignore the second signal. Does nothing on platforms without these signals.
 */
final class SecondSignalHandler implements AutoCloseable {
    private static final List<String> NAMES = List.of("TERM", "INT");
    private static final int SIGNAL_EXIT_BASE = 128;

    private final Map<Object, Object> previousHandlers = new LinkedHashMap<>();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private final Runnable action;

    SecondSignalHandler(Runnable action) {
        this.action = action;
        try {
            for (String name : NAMES) {
                Object signal = signalClass().getConstructor(String.class).newInstance(name);
                previousHandlers.put(signal, handle(signal, handler()));
            }
        } catch (ReflectiveOperationException e) {
            // Signals are not supported here. The first signal still ends the process.
        }
    }

    // Uses reflection because javac's warning about {@code sun.misc.Signal} cannot be suppressed.

    private static Class<?> signalClass() throws ClassNotFoundException {
        return Class.forName("sun.misc.Signal");
    }

    private static Class<?> handlerClass() throws ClassNotFoundException {
        return Class.forName("sun.misc.SignalHandler");
    }

    private static Object handle(Object signal, Object handler) throws ReflectiveOperationException {
        return signalClass().getMethod("handle", signalClass(), handlerClass()).invoke(null, signal, handler);
    }

    private Object handler() throws ClassNotFoundException {
        return Proxy.newProxyInstance(
                SecondSignalHandler.class.getClassLoader(),
                new Class<?>[] {handlerClass()},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("handle")) {
                        received(arguments[0]);
                        return null;
                    }
                    return method.getName().equals("equals") ? proxy == arguments[0] : System.identityHashCode(proxy);
                });
    }

    private void received(Object signal) throws ReflectiveOperationException {
        if (signalled.compareAndSet(false, true)) {
            int number = (int) signalClass().getMethod("getNumber").invoke(signal);
            System.exit(SIGNAL_EXIT_BASE + number); // Runs the shutdown hooks and does not return.
        } else {
            action.run();
        }
    }

    @Override
    public void close() {
        try {
            for (Map.Entry<Object, Object> signal : previousHandlers.entrySet()) {
                handle(signal.getKey(), signal.getValue());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot restore the previous signal handler", e);
        }
    }
}
