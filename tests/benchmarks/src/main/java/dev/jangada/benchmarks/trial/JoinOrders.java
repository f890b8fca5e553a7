package dev.jangada.benchmarks.trial;

import dev.jangada.api.JobBuilder;
import dev.jangada.api.JobDefinition;
import dev.jangada.api.Tsv;

/** Adds the region of its customer to each order. The result is about as large as the orders. */
public final class JoinOrders implements JobDefinition {
    public record Order(String id, long customer, String note) {}

    public record Customer(long id, String region, String address) {}

    public record Line(String id, long customer, String note, String region) {}

    @Override
    public void define(JobBuilder job) {
        job.read(Tsv.of(Order.class), "orders")
                .join(job.read(Tsv.of(Customer.class), "customers"), Order::customer, Customer::id)
                .map((order, customer) -> new Line(order.id(), order.customer(), order.note(), customer.region()))
                .writeText();
    }
}
