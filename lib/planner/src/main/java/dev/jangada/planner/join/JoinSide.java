package dev.jangada.planner.join;

import dev.jangada.planner.graph.Node;

/** One of the two inputs of a join. In {@code a.join(b, ...)}, {@code a} is the left side. */
public enum JoinSide {
    LEFT,
    RIGHT;

    /** Returns the opposite side. */
    public JoinSide other() {
        return this == LEFT ? RIGHT : LEFT;
    }

    /** Returns this input of a join. */
    public Node.GroupingInput of(Node.Grouping join) {
        return join.sides().get(this == LEFT ? 0 : 1);
    }

    /** Returns "left" or "right". */
    public String label() {
        return this == LEFT ? "left" : "right";
    }
}
