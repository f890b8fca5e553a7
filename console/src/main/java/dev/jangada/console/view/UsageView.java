package dev.jangada.console.view;

import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.SlotUsage;
import dev.jangada.core.state.Worker;
import dev.jangada.master.text.Phrases;
import dev.jangada.protocol.Errors;
import dev.jangada.protocol.v1.ErrorCode;
import dev.jangada.protocol.v1.GetUsageRequest;
import dev.jangada.protocol.v1.UsageResponse;
import dev.jangada.protocol.v1.UsageShare;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Sums slot time by submitter, label or job, including the time that live attempts have used so far. */
public final class UsageView {
    private static final int SHARES = 200;
    private static final int WITH_HOURS = 10;

    private UsageView() {}

    /** Returns the usage in the requested time range, largest share first. */
    public static UsageResponse.Builder of(ClusterState state, GetUsageRequest request, long nowMillis) {
        Function<SlotUsage.Account, String[]> names = names(request.getBy());
        List<SlotUsage.Row> rows = state.usage().rows();
        UsageResponse.Builder usage = UsageResponse.newBuilder()
                .setRetainedSinceMillis(rows.isEmpty() ? 0 : rows.get(0).hour() * SlotUsage.HOUR_MILLIS);
        for (Worker worker : state.workers()) {
            for (Attempt attempt : worker.live()) {
                state.job(attempt.id().task().job())
                        .ifPresent(job -> rows.addAll(SlotUsage.of(job, attempt, nowMillis, state.dates())));
            }
        }
        Map<String, UsageShare.Builder> shares = new TreeMap<>();
        for (SlotUsage.Row row : rows) {
            long hour = row.hour() * SlotUsage.HOUR_MILLIS;
            if (hour + SlotUsage.HOUR_MILLIS <= request.getFromMillis()
                    || (request.getToMillis() > 0 && hour >= request.getToMillis())) {
                continue;
            }
            usage.setSlotMillis(usage.getSlotMillis() + row.slotMillis());
            for (String name : names.apply(row.account())) {
                UsageShare.Builder share = shares.computeIfAbsent(
                        name, first -> UsageShare.newBuilder().setName(name.isEmpty() ? "(none)" : name));
                share.setSlotMillis(share.getSlotMillis() + row.slotMillis())
                        .setLastJob(row.lastJob().value())
                        .putHours(hour, share.getHoursOrDefault(hour, 0) + row.slotMillis());
            }
        }
        shares.values().stream()
                .sorted(Comparator.comparingLong(UsageShare.Builder::getSlotMillis)
                        .reversed())
                .limit(SHARES)
                .forEachOrdered(
                        share -> usage.addShares(usage.getSharesCount() < WITH_HOURS ? share : share.clearHours()));
        return usage.setSummary(
                shares.isEmpty()
                        ? "No slots were used in this period."
                        : "Of " + Phrases.duration(usage.getSlotMillis()) + " of slot time, "
                                + usage.getShares(0).getName() + " used the most: "
                                + Phrases.percent(usage.getShares(0).getSlotMillis(), usage.getSlotMillis()) + ".");
    }

    private static Function<SlotUsage.Account, String[]> names(String by) {
        return switch (by) {
            case "", "submitter" -> account -> new String[] {account.submitter()};
            case "job" -> account -> new String[] {account.name()};
            case "label" -> account -> account.labels().split(",");
            default ->
                throw Errors.exception(
                        ErrorCode.INVALID, "cannot group slot time by '" + by + "': use submitter, label or job");
        };
    }
}
