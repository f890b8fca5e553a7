package dev.jangada.testing;

/** Takes the records or pairs of a data set. */
@FunctionalInterface
interface Stage {
    void accept(Object element) throws Exception;
}
