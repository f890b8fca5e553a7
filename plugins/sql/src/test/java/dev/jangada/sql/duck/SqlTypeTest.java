package dev.jangada.sql.duck;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

class SqlTypeTest {
    private static final Set<TypeKind> TIME = Set.of(TypeKind.TIME);

    @Test
    void kindIsThatOfTheOutermostType() {
        assertThat(new SqlType("DECIMAL(9,4)").kind()).isEqualTo(TypeKind.DECIMAL);
        assertThat(new SqlType("DECIMAL(9,4)[3]").kind()).isEqualTo(TypeKind.LIST);
        assertThat(new SqlType("STRUCT(a INTEGER[])").kind()).isEqualTo(TypeKind.STRUCT);
        assertThat(new SqlType("STRUCT").kind()).isEqualTo(TypeKind.EMPTY_STRUCT);
        assertThat(new SqlType("\"NULL\"").kind()).isEqualTo(TypeKind.NULL);
        assertThat(new SqlType("JSON").kind()).isEqualTo(TypeKind.OTHER);
    }

    @Test
    void namesAndLongerTypesAreNotMistakenForAType() {
        SqlType type = new SqlType("STRUCT(\"TIME, (\" ENUM('TIME', ')'), b TUPLE(TIME WITH TIME ZONE, TIMESTAMP))");

        assertThat(type.contains(TIME::contains)).isFalse();
        assertThat(type.contains(TypeKind.TIME_WITH_TIME_ZONE::equals)).isTrue();
        assertThat(type.replacing(TIME, SqlType.VARCHAR)).isEqualTo(type);
    }

    @Test
    void replacesAtAnyDepth() {
        String nested = "STRUCT(\"a b\" %1$s[3][], m MAP(%1$s, UNION(u %1$s)), t TUPLE(INTEGER, %1$s))[]";

        assertThat(new SqlType(nested.formatted("TIME")).replacing(TIME, SqlType.VARCHAR))
                .hasToString(nested.formatted("VARCHAR"));
    }
}
