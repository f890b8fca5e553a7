package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.jangada.testing.LocalRun;
import dev.jangada.testing.LocalRunException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the job in memory, without files or a cluster. */
class RevenueByCountryTest {

    private static LocalRun withOrders(String orders) {
        return LocalRun.of(new RevenueByCountry())
                .input("customers", "ana\tBR\nbob\tDE\neve\tBR\n")
                .input("orders", orders);
    }

    @Test
    void ordersAreSummedByCountry() {
        var result = withOrders("ana\t300\nbob\t200\neve\t100\n").run();

        assertEquals(List.of("BR\t400", "DE\t200"), result.output());
    }

    @Test
    void ordersOfUnknownCustomersAreKept() {
        var result = withOrders("zoe\t900\n").run();

        assertEquals(List.of("unknown\t900"), result.output());
    }

    @Test
    void smallOrdersCanBeExcluded() {
        var result = withOrders("ana\t300\nana\t5\n").arg("min-cents", "100").run();

        assertEquals(List.of("BR\t300"), result.output());
    }

    @Test
    void malformedOrderFailsTheJob() {
        assertThrows(LocalRunException.class, () -> withOrders("ana\tn/a\n").run());
    }
}
