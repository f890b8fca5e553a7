package dev.jangada.data;

import dev.jangada.storage.MetadataStore;
import dev.jangada.storage.OutputArea;
import dev.jangada.storage.Storage;
import dev.jangada.storage.routing.Storages;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.function.Executable;

/** Forwards all calls to the real storage, and runs an action before a chosen one. */
final class SteppedStorage {
    private static final Set<String> STEPS =
            Set.of("read", "create", "names", "delete", "open", "prepare", "publish", "abort");

    private final List<String> calls = new ArrayList<>();
    private final int step;
    private final Executable event;

    /** Simulates the death of a process. Production code does not catch it. */
    static final class Killed extends Error {}

    SteppedStorage(int step, Executable event) {
        this.step = step;
        this.event = event;
    }

    Warehouse home(String place) {
        return new Warehouse(place, watched(Storage.class, Storages.byPath()), Clock.systemUTC());
    }

    boolean hasHappened() {
        return calls.size() > step;
    }

    List<String> calls() {
        return calls;
    }

    private <T> T watched(Class<T> type, Object real) {
        return type.cast(java.lang.reflect.Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (STEPS.contains(method.getName()) && calls.add(method.getName()) && calls.size() == step + 1) {
                        event.execute();
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        return result instanceof MetadataStore || result instanceof OutputArea
                                ? watched(method.getReturnType(), result)
                                : result;
                    } catch (java.lang.reflect.InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }
}
