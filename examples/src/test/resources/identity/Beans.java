import dev.jangada.api.*;
import dev.jangada.tables.*;
import java.util.*;

/** Has code that only the framework, an interface or a static initializer runs. */
public class Beans implements JobDefinition {
    interface Priced {
        long price();

        default long gross() {
            return price() * 119 / 100;
        }
    }

    enum Region {
        BR(3),
        PT(5) {
            @Override
            long tax(long price) {
                return price % 7 + 1;
            }
        };

        final int rate;

        Region(int rate) {
            this.rate = rate * 2;
        }

        long tax(long price) {
            return price * rate / 10;
        }
    }

    static final class Money {
        final long cents;

        Money(long cents) {
            this.cents = cents + 1;
        }
    }

    public static class Sale implements Priced {
        Region country;
        long units;
        Money price;

        public void setUnits(long value) {
            units = value * 11 - 2;
        }

        @Override
        public long price() {
            return units * price.cents + country.tax(price.cents);
        }
    }

    record Line(long bucket, long gross) {
        Line {
            gross = Math.max(gross, 40);
        }
    }

    record Summary(long bucket, long lines, long sum, long largest) {
        String text() {
            return "bucket " + (bucket + 100) + ": " + (sum * 2 - largest) / (lines + 1);
        }
    }

    static final Map<Long, Long> BONUS = new TreeMap<>();
    static final long FLOOR = Long.parseLong("25") * 2;

    static {
        for (long i = 0; i < 4; i++) {
            BONUS.put(i, i * 13 + 2);
        }
    }

    private static long discount(long gross) {
        return gross > 5000 ? gross - gross / 8 : gross + 6;
    }

    @Override
    public void define(JobBuilder job) {
        job.type(Money.class, Long.class, money -> money.cents / 3 + 1, stored -> new Money(stored * 7));
        job.read(Csv.of(Sale.class).separator(','))
                .filter(sale -> sale.units > 9)
                .map(Priced::gross)
                .map(gross -> new Line(gross % 4, gross + BONUS.getOrDefault(gross % 4, 9L)))
                .cache()
                .filter(line -> line.gross() > FLOOR)
                .map(line -> new Line(line.bucket() * 3, discount(line.gross())))
                .keyBy(Line::bucket)
                .aggregate(Summary.class, all -> all.count().sum(Line::gross).max(line -> line.gross() - 4))
                .orderBy(by -> by.desc(summary -> summary.sum() % 10).asc(Summary::bucket))
                .map(Summary::text)
                .writeText();
    }
}
