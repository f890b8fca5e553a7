package dev.jangada.api.internal.codec;

import dev.jangada.api.internal.model.Describer;
import dev.jangada.api.internal.model.Description;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the subclasses that a key of a declared class turns out to contain. The engine installs the check, because
 * that check needs the types that are built on this package. Thread-safe.
 */
public record KeyInspector(Describer describer) implements ClassInspector {
    private static volatile @Nullable BiConsumer<Describer, Description> check;

    /** Sets the check for all keys. */
    public static void install(BiConsumer<Describer, Description> ofClass) {
        check = ofClass;
    }

    @Override
    public @Nullable Consumer<Object> inspect(Description found) {
        BiConsumer<Describer, Description> installed = check;
        if (installed != null) {
            installed.accept(describer, found);
        }
        return null;
    }
}
