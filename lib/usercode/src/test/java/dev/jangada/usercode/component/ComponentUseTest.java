package dev.jangada.usercode.component;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.function.BiMapFunction;
import dev.jangada.api.function.FilterFunction;
import dev.jangada.api.function.MapFunction;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ComponentUseTest {
    private static final LocalDate START = LocalDate.of(2025, 1, 1);
    private static final List<Object> SEEN = new ArrayList<>();
    private static int threshold = 1;

    private int limit = 2;

    enum Kind {
        NEW,
        USED
    }

    interface HasId {
        long id();
    }

    record Sale(long id, String shop, int units, double price, Optional<LocalDate> day, Kind kind, List<String> tags)
            implements HasId {
        double revenue() {
            return units * price();
        }

        Sale itself() {
            return this;
        }
    }

    record Key(String shop, int units) {}

    record Wider(String shop, long units) {}

    record Trimmed(String shop) {
        Trimmed {
            shop = shop.trim();
        }
    }

    record Upper(String shop) {
        @Override
        public String shop() {
            return shop.toUpperCase(Locale.ROOT);
        }
    }

    record Swapped(int low, int high) {
        Swapped(int low, int high) {
            this.low = high;
            this.high = low;
        }
    }

    record Spelled(long id, String shop) {
        Spelled(long id, String shop) {
            this.id = id;
            this.shop = shop;
        }
    }

    /** Describes a use by the bits of its components, and the kind of its function. */
    private static String use(Object function, int parameter) {
        return ComponentUse.of(function, parameter, Sale.class)
                .map(use -> Long.toBinaryString(use.components())
                        + (use.isPure() ? " pure" : "")
                        + use.copy()
                                .map(copy -> " "
                                        + copy.record()
                                                .map(Class::getSimpleName)
                                                .orElse("copy") + copy.components())
                                .orElse(""))
                .orElse("whole");
    }

    private static <R> String map(MapFunction<Sale, R> function) {
        return use(function, 0);
    }

    private static String filter(FilterFunction<Sale> condition) {
        return use(condition, 0);
    }

    private static boolean isLarge(long least, Sale sale) {
        return sale.units() > least;
    }

    private static boolean remember(Sale sale) {
        return SEEN.add(sale);
    }

    private static int depth(int levels) {
        return levels == 0 ? 0 : 1 + depth(levels - 1);
    }

    @Test
    void aRecordIsPlainOnlyIfItsConstructorAndAccessorsDoNothingElse() {
        assertThat(List.of(Sale.class, Key.class, Spelled.class)).allMatch(PlainRecords::isPlain);
        assertThat(List.of(Trimmed.class, Upper.class, Swapped.class, String.class))
                .noneMatch(PlainRecords::isPlain);
        assertThat(ComponentUse.of((MapFunction<Upper, String>) Upper::shop, 0, Upper.class))
                .isEmpty();
    }

    @Test
    void accessorsAndRecordsOfThemAreCopies() {
        assertThat(map(Sale::shop)).isEqualTo("10 pure copy[1]");
        assertThat(map(Sale::units)).isEqualTo("100 pure copy[2]");
        assertThat(map(HasId::id)).isEqualTo("1 pure copy[0]");
        assertThat(map(sale -> sale.price())).isEqualTo("1000 pure copy[3]");
        assertThat(map(sale -> sale.price)).isEqualTo("1000 pure copy[3]");
        assertThat(map(sale -> new Key(sale.shop(), sale.units()))).isEqualTo("110 pure Key[1, 2]");
    }

    @Test
    void aChangedValueIsNoCopy() {
        assertThat(map(sale -> (long) sale.units())).isEqualTo("100 pure");
        assertThat(map(sale -> (short) sale.units())).isEqualTo("100 pure");
        assertThat(map(sale -> -sale.price())).isEqualTo("1000 pure");
        assertThat(map(sale -> new Wider(sale.shop(), sale.units()))).isEqualTo("110 pure");
        assertThat(map(sale -> new Key(sale.shop(), 1))).isEqualTo("10 pure");
        assertThat(map(Sale::revenue)).isEqualTo("1100 pure");
        assertThat(map(sale -> new Trimmed(sale.shop()))).isEqualTo("10");
        assertThat(map(sale -> new Swapped(sale.units(), sale.units()))).isEqualTo("100");
    }

    @Test
    void codeThatOnlyComputesWithValuesIsPure() {
        long least = SEEN.size();
        String prefix = String.valueOf(least);
        assertThat(filter(sale -> sale.id() > least && sale.shop().startsWith(prefix)))
                .isEqualTo("11 pure");
        assertThat(filter(sale -> sale.day().orElse(START).isAfter(START))).isEqualTo("10000 pure");
        assertThat(filter(sale -> sale.kind() == Kind.NEW || sale.kind().name().isEmpty()))
                .isEqualTo("100000 pure");
        assertThat(filter(sale -> isLarge(least, sale))).isEqualTo("100 pure");
        assertThat(map(sale -> new BigDecimal(sale.shop()).add(BigDecimal.ONE))).isEqualTo("10 pure");
    }

    @Test
    void codeThatReadsOrChangesAnythingElseIsNotPure() {
        AtomicLong calls = new AtomicLong();
        int[] cell = {0};
        StringBuilder text = new StringBuilder();
        threshold = 2;
        limit = 3;
        assertThat(filter(sale -> calls.incrementAndGet() > sale.id())).isEqualTo("1");
        assertThat(filter(sale -> cell[0]++ > sale.id())).isEqualTo("1");
        assertThat(filter(sale -> sale.shop().contains(text))).isEqualTo("10");
        assertThat(filter(sale -> sale.id() > threshold)).isEqualTo("1");
        assertThat(filter(sale -> sale.id() > limit)).isEqualTo("1");
        assertThat(filter(sale -> SEEN.add(sale.id()))).isEqualTo("1");
        assertThat(filter(sale -> Objects.equals(SEEN, sale.id()))).isEqualTo("1");
        assertThat(filter(sale -> Math.random() > sale.price())).isEqualTo("1000");
        assertThat(filter(sale -> sale.tags().isEmpty())).isEqualTo("1000000");
        assertThat(filter(sale -> depth(sale.units()) > 0)).isEqualTo("100");
    }

    @Test
    void aRecordThatIsKeptOrPassedOnIsUsedAsAWhole() {
        Sale other = new Sale(0, "", 0, 0, Optional.empty(), Kind.NEW, List.of());
        assertThat(List.of(
                        map(sale -> sale),
                        map(Sale::toString),
                        map(sale -> sale.hashCode() + 1),
                        map(Sale::itself),
                        map(sale -> "" + sale),
                        map(sale -> (sale.id() > 0 ? other : sale).shop()),
                        map(sale -> (sale.id() > 0 ? sale : other).shop()),
                        map(sale -> (Runnable) () -> SEEN.add(sale.id())),
                        filter(other::equals),
                        filter(Objects::nonNull),
                        filter(ComponentUseTest::remember),
                        filter(sale -> remember(sale) && sale.id() > 0)))
                .containsOnly("whole");
    }

    @Test
    void eachArgumentHasItsOwnUse() {
        double factor = SEEN.size();
        BiMapFunction<Sale, Sale, Double> both = (left, right) -> factor * left.units() * right.price();
        assertThat(use(both, 0)).isEqualTo("100");
        assertThat(use(both, 1)).isEqualTo("1000");
    }
}
