package dev.jangada.usercode.component;

import dev.jangada.usercode.loader.Signatures;
import java.lang.invoke.SerializedLambda;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * What a function does with a {@linkplain PlainRecords plain record} that it neither keeps nor passes on. The function
 * behaves the same for a record that has only the components that it reads.
 *
 * @param components one bit for each component that it may read
 * @param isPure whether its result or its exception depends only on these components, and it has no effect. It may
 *     then be called early, again, or once for equal values
 * @param copy set if its result is a component, or a plain record of components
 */
public record ComponentUse(long components, boolean isPure, Optional<Copy> copy) {

    private record Question(Class<?> record, int parameter) {}

    /** The answers for each class of lambdas, without regard to what they capture. */
    private static final ClassValue<Map<Question, Optional<ComponentUse>>> ANSWERS = new ClassValue<>() {
        @Override
        protected Map<Question, Optional<ComponentUse>> computeValue(Class<?> function) {
            return new ConcurrentHashMap<>();
        }
    };

    /**
     * The result of a function that only copies.
     *
     * @param record the class of the result, or empty if the result is the only component itself
     * @param components the positions in the argument, in the order of the result
     */
    public record Copy(Optional<Class<?>> record, List<Integer> components) {}

    /**
     * Analyzes a lambda or a method reference. The result is empty for any other function, if the record is not plain,
     * or if the function may use it as a whole. Thread-safe.
     *
     * @param parameter the position of the record among the arguments
     */
    public static Optional<ComponentUse> of(Object function, int parameter, Class<?> record) {
        SerializedLambda lambda = Signatures.describe(function);
        if (lambda == null || !PlainRecords.isPlain(record)) {
            return Optional.empty();
        }
        boolean capturesValues = IntStream.range(0, lambda.getCapturedArgCount())
                .mapToObj(lambda::getCapturedArg)
                .allMatch(captured -> captured == null || PureCode.isValue(captured.getClass()));
        return ANSWERS.get(function.getClass())
                .computeIfAbsent(
                        new Question(record, parameter),
                        question -> new UseAnalysis(function.getClass().getClassLoader(), record).of(lambda, parameter))
                .map(use -> new ComponentUse(use.components, use.isPure && capturesValues, use.copy));
    }
}
