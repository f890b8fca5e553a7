package dev.jangada.benchmarks.trial;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * The inputs of the trial, and what its outputs must hold. An order has a random id, a customer and random letters. One
 * in 16 customers does not exist, so the join drops its orders.
 *
 * @param all the lines of both tables, which the sort must write
 * @param joined the lines that {@link JoinOrders} must write
 */
record TrialTables(Path orders, Path customers, LineSum all, LineSum joined) {
    private static final int LINE_BYTES = 100;
    private static final long LINES_OF_FILE = 2_500_000;
    private static final int ORDERS_OF_CUSTOMER = 9;

    /** Customers have numbers of equal length. */
    private static final long FIRST_CUSTOMER = 1_000_000_000;

    private interface LineWriter {
        void write(long number, ByteBuffer line);
    }

    /** Writes tables of about a size in total. */
    static TrialTables write(Path directory, long bytes) throws IOException {
        TrialTables tables = new TrialTables(
                directory.resolve("orders"), directory.resolve("customers"), new LineSum(), new LineSum());
        long customers = bytes / LINE_BYTES / (ORDERS_OF_CUSTOMER + 1);
        SplittableRandom random = new SplittableRandom(1);
        tables.writeTable(tables.customers, customers, (number, line) -> {
            long id = FIRST_CUSTOMER + number + number / 15 + 1;
            line.put(digits(id)).put((byte) '\t').put(region(id)).put((byte) '\t');
            putLetters(line, LINE_BYTES - 1 - line.position(), random);
        });
        long numbers = customers + (customers - 1) / 15 + 1;
        tables.writeTable(tables.orders, customers * ORDERS_OF_CUSTOMER, (number, line) -> {
            long customer = FIRST_CUSTOMER + random.nextLong(numbers);
            putLetters(line, 16, random);
            line.put((byte) '\t').put(digits(customer)).put((byte) '\t');
            putLetters(line, LINE_BYTES - 1 - line.position(), random);
            if ((customer - FIRST_CUSTOMER) % 16 != 0) {
                ByteBuffer longer = line.duplicate().put((byte) '\t').put(region(customer));
                tables.joined.add(longer.array(), longer.arrayOffset(), longer.position());
            }
        });
        return tables;
    }

    private void writeTable(Path table, long lines, LineWriter writer) throws IOException {
        Files.createDirectories(table);
        ByteBuffer line = ByteBuffer.allocate(2 * LINE_BYTES);
        for (long first = 0; first < lines; first += LINES_OF_FILE) {
            Path file = table.resolve("%05d.tsv".formatted(first / LINES_OF_FILE));
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file), 1 << 20)) {
                for (long number = first; number < Math.min(lines, first + LINES_OF_FILE); number++) {
                    writer.write(number, line.clear());
                    all.add(line.array(), 0, line.position());
                    line.put((byte) '\n');
                    out.write(line.array(), 0, line.position());
                }
            }
        }
    }

    private static byte[] digits(long number) {
        return Long.toString(number).getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] region(long customer) {
        return digits(100_000 + Math.floorMod(LineSum.mix(customer), 900_000));
    }

    /** Adds letters from a to p, eight for each random number. */
    private static void putLetters(ByteBuffer line, int count, SplittableRandom random) {
        int end = line.position() + count;
        while (line.position() < end) {
            line.putLong((random.nextLong() & 0x0f0f0f0f0f0f0f0fL) + 0x6161616161616161L);
        }
        line.position(end);
    }
}
