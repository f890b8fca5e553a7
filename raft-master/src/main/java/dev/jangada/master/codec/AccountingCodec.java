package dev.jangada.master.codec;

import dev.jangada.core.command.AttemptStatistics;
import dev.jangada.core.command.ClusterEvent;
import dev.jangada.core.command.EventKind;
import dev.jangada.core.command.TaskUsage;
import dev.jangada.core.state.ClusterImage;
import dev.jangada.core.state.Journal;
import dev.jangada.core.state.SlotUsage;
import dev.jangada.protocol.v1.HotKey;
import dev.jangada.protocol.v1.RecordEventCommand;
import dev.jangada.protocol.v1.SavedEvent;
import dev.jangada.protocol.v1.SavedState;
import dev.jangada.protocol.v1.SavedUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the records kept for operators to and from protobuf: the event journal, slot usage and attempt statistics.
 */
public final class AccountingCodec {
    private AccountingCodec() {}

    /** Decodes the statistics of an attempt. {@code key} is the default instance if it had no hot key. */
    public static AttemptStatistics statistics(long runMillis, HotKey key, dev.jangada.protocol.v1.TaskUsage usage) {
        return new AttemptStatistics(
                runMillis,
                key.getKey(),
                key.getValues(),
                usage.getSerializedSize() == 0
                        ? TaskUsage.NONE
                        : new TaskUsage(
                                usage.getCpuMillis(),
                                usage.getGcMillis(),
                                usage.getDiskMillis(),
                                usage.getResultRecords()));
    }

    /** Encodes a usage, unless it is empty. */
    public static Optional<dev.jangada.protocol.v1.TaskUsage> encode(TaskUsage usage) {
        return usage.equals(TaskUsage.NONE)
                ? Optional.empty()
                : Optional.of(dev.jangada.protocol.v1.TaskUsage.newBuilder()
                        .setCpuMillis(usage.cpuMillis())
                        .setGcMillis(usage.gcMillis())
                        .setDiskMillis(usage.diskMillis())
                        .setResultRecords(usage.resultRecords())
                        .build());
    }

    static Optional<HotKey> hotKey(AttemptStatistics statistics) {
        return statistics.hotKey().isEmpty()
                ? Optional.empty()
                : Optional.of(HotKey.newBuilder()
                        .setKey(statistics.hotKey())
                        .setValues(statistics.hotKeyValues())
                        .build());
    }

    static RecordEventCommand encode(ClusterEvent event) {
        return RecordEventCommand.newBuilder()
                .setKind(event.kind().name())
                .setSubject(event.subject())
                .setText(event.text())
                .setResolved(event.isResolved())
                .build();
    }

    static ClusterEvent decode(RecordEventCommand event) throws MalformedMessageException {
        return new ClusterEvent(kind(event.getKind()), event.getSubject(), event.getText(), event.getResolved());
    }

    private static EventKind kind(String name) throws MalformedMessageException {
        return MalformedMessageException.checked("kind of event", () -> EventKind.valueOf(name));
    }

    static void encode(ClusterImage image, SavedState.Builder state) {
        for (Journal.Entry entry : image.journal()) {
            ClusterEvent event = entry.event();
            state.addJournal(SavedEvent.newBuilder()
                    .setSequence(entry.sequence())
                    .setTimeMillis(entry.timeMillis())
                    .setKind(event.kind().name())
                    .setSubject(event.subject())
                    .setText(event.text())
                    .setResolved(event.isResolved()));
        }
        for (SlotUsage.Row row : image.usage()) {
            state.addUsage(SavedUsage.newBuilder()
                    .setHour(row.hour())
                    .setSubmitter(row.account().submitter())
                    .setName(row.account().name())
                    .setLabels(row.account().labels())
                    .setSlotMillis(row.slotMillis())
                    .setLastJob(row.lastJob().value()));
        }
    }

    static List<Journal.Entry> journal(SavedState state) throws MalformedMessageException {
        List<Journal.Entry> entries = new ArrayList<>();
        for (SavedEvent saved : state.getJournalList()) {
            ClusterEvent event =
                    new ClusterEvent(kind(saved.getKind()), saved.getSubject(), saved.getText(), saved.getResolved());
            entries.add(new Journal.Entry(saved.getSequence(), saved.getTimeMillis(), event));
        }
        return entries;
    }

    static List<SlotUsage.Row> usage(SavedState state) throws MalformedMessageException {
        List<SlotUsage.Row> rows = new ArrayList<>();
        for (SavedUsage saved : state.getUsageList()) {
            SlotUsage.Account account = new SlotUsage.Account(saved.getSubmitter(), saved.getName(), saved.getLabels());
            rows.add(new SlotUsage.Row(
                    saved.getHour(), account, saved.getSlotMillis(), IdCodec.job(saved.getLastJob())));
        }
        return rows;
    }
}
