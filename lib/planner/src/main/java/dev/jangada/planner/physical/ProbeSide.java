package dev.jangada.planner.physical;

/**
 * The inputs of a step that form the probe side of a shuffle join. Several reduce tasks can divide these inputs among
 * them if each reads the whole build side.
 *
 * @param branches the number of leading branches
 * @param steps the number of leading merged steps
 */
public record ProbeSide(int branches, int steps) {

    /** The value for a step whose reduction needs all values of a key in one task. */
    public static final ProbeSide NONE = new ProbeSide(0, 0);
}
