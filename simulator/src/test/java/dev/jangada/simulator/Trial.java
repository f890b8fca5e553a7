package dev.jangada.simulator;

import dev.jangada.testsupport.mutant.Mutant;
import dev.jangada.testsupport.mutant.MutantLoader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plants mutants and runs a {@link Detector} on the mutated code.
 *
 * @param mutants the mutants to plant together
 * @param root the repository root; its sources are changed in memory only
 */
record Trial(List<Mutant> mutants, Path root) {
    /** Caches each mutant's bytecode, so that pairs in different files need no further compilation. */
    private static final Map<String, Map<String, byte[]>> COMPILED = new ConcurrentHashMap<>();

    /**
     * A detected bug.
     *
     * @param check the first check that failed
     * @param runs the seed with which it failed
     */
    record Detection(String check, long runs) {}

    /** Returns a class loader with the mutants planted. */
    MutantLoader plant() throws IOException {
        List<Set<String>> files = mutants.stream().map(Mutant::files).toList();
        long distinct = files.stream().flatMap(Set::stream).distinct().count();
        if (distinct < files.stream().mapToInt(Set::size).sum()) {
            return new MutantLoader(Trial::dependsOnCore, MutantLoader.compile(Mutant.sources(root, mutants)));
        }
        Map<String, byte[]> classes = new HashMap<>();
        for (Mutant mutant : mutants) {
            Map<String, byte[]> known = COMPILED.get(mutant.name());
            if (known == null) {
                known = MutantLoader.compile(Mutant.sources(root, List.of(mutant)));
                COMPILED.put(mutant.name(), known);
            }
            classes.putAll(known);
        }
        return new MutantLoader(Trial::dependsOnCore, classes);
    }

    /** Runs the detector {@code how} with the seeds up to {@code runs}. */
    static Optional<Detection> detect(ClassLoader planted, Class<? extends Detector> how, long runs) {
        return detect(planted, how, seeds(runs), Set.of());
    }

    /** Returns {@link Detector#SAVED} and the seeds from 1 to {@code runs}. */
    static List<Long> seeds(long runs) {
        return LongStream.rangeClosed(Detector.SAVED, runs).boxed().toList();
    }

    /** Runs the detector with the given seeds, and ignores failures of the checks in {@code except}. */
    static Optional<Detection> detect(
            ClassLoader planted, Class<? extends Detector> how, List<Long> seeds, Set<String> except) {
        try {
            @SuppressWarnings("unchecked")
            BiFunction<List<Long>, Set<String>, String> trial = (BiFunction<List<Long>, Set<String>, String>)
                    planted.loadClass(how.getName()).getConstructor().newInstance();
            String found = trial.apply(seeds, except);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            String[] words = found.split(" ");
            return Optional.of(new Detection(words[0], Long.parseLong(words[1])));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the detector", e);
        }
    }

    /**
     * Searches for a bug with the given seeds, ignoring the given checks. It returns the failed check and its seed, or
     * an empty string. Only JDK types appear in the signature, because it is called across class loaders.
     */
    interface Detector extends BiFunction<List<Long>, Set<String>, String> {
        /** Represents all saved schedules. Only the simulator has any. */
        long SAVED = 0;
    }

    private static boolean dependsOnCore(String name) {
        return Stream.of("core.", "master.", "worker.", "simulator.")
                .anyMatch(module -> name.startsWith("dev.jangada." + module));
    }
}
