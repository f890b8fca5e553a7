package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TypeSwitchTest {
    private sealed interface Shape {}

    private sealed interface Polygon extends Shape {}

    private record Circle(int radius) implements Shape {}

    private record Square() implements Polygon {}

    private record Triangle() implements Polygon {}

    @Test
    void handlerOfASealedSubtypeGetsAllItsRecords() {
        var names = new TypeSwitch.Expression<String, Shape, String>(Shape.class)
                .on(Circle.class, (prefix, circle) -> prefix + circle.radius())
                .on(Polygon.class, (prefix, polygon) -> prefix + "polygon")
                .exhaustive();
        assertThat(names.apply("a ", new Circle(3))).isEqualTo("a 3");
        assertThat(names.apply("a ", new Square())).isEqualTo("a polygon");
        assertThat(names.apply("a ", new Triangle())).isEqualTo("a polygon");
    }

    @Test
    void ignoredTypeHasNoEffect() {
        var collect = new TypeSwitch.Statement<List<Shape>, Shape>(Shape.class)
                .on(Polygon.class, List::add)
                .ignore(Circle.class)
                .exhaustive();
        List<Shape> seen = new ArrayList<>();
        collect.run(seen, new Circle(1));
        collect.run(seen, new Square());
        assertThat(seen).containsExactly(new Square());
    }

    @Test
    void missingHandlerIsABug() {
        var statement = new TypeSwitch.Statement<String, Shape>(Shape.class)
                .ignore(Circle.class)
                .ignore(Square.class);
        assertThatThrownBy(statement::exhaustive)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageEndingWith("Triangle has no handler");
        assertThatThrownBy(new TypeSwitch.Expression<String, Shape, String>(Shape.class)::exhaustive)
                .hasMessageEndingWith("has no handler");
    }

    @Test
    void secondHandlerIsABug() {
        var statement = new TypeSwitch.Statement<String, Shape>(Shape.class).ignore(Polygon.class);
        assertThatThrownBy(() -> statement.ignore(Square.class))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageEndingWith("Square has two handlers");
    }
}
