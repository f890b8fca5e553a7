package dev.jangada.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.core.command.Command;
import dev.jangada.core.decide.Coordinator;
import dev.jangada.core.decide.Decision;
import dev.jangada.core.event.Event;
import dev.jangada.core.state.Attempt;
import dev.jangada.core.state.ClusterState;
import dev.jangada.core.state.Invariants;
import dev.jangada.core.state.Job;
import dev.jangada.testsupport.Tier;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Applies random commands to two replicas, one of which is regularly restored from its image. Both must make the same
 * decisions, the invariants must hold, a refusal must change nothing, and every job must eventually end. The core must
 * also write no sentence into the state.
 */
class CoordinatorSimTest {
    private static final int RUNS = Integer.getInteger("sim.runs", Tier.isLongForm() ? 200 : 15);
    private static final int COMMANDS = 600;
    private static final int ENOUGH = 20_000;

    @Test
    void replicasAgreeAndEveryJobEnds() {
        long first = Long.getLong("sim.seed", 1L);
        System.out.println("CoordinatorSimTest: -Dsim.seed=" + first + " -Dsim.runs=" + RUNS);
        int ended = 0;
        int begun = 0;
        int undone = 0;
        for (long seed = first; seed < first + RUNS; seed++) {
            try {
                Run run = new Run(seed);
                ended += run.play();
                begun += run.begun;
                undone += run.undone;
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("-Dsim.seed=" + seed + " -Dsim.runs=1", e);
            }
        }
        System.out.println(
                ended + " jobs ended, " + begun + " later steps began, steps were undone " + undone + " times");
        assertThat(ended).as("jobs that ended").isGreaterThan(RUNS);
        assertThat(begun).as("later steps").isGreaterThan(RUNS);
        assertThat(undone).as("steps undone").isPositive();
    }

    private static final class Run {
        private final Random random;
        private final Coordinator first = new Coordinator(new ClusterState());
        private final RandomCommands commands;
        private Coordinator second = new Coordinator(new ClusterState());
        private final Set<String> givenTexts = new HashSet<>();
        private long term = 1;
        private long index;
        private long millis = 1;
        private long hash = first.state().hash();
        private int begun;
        private int undone;

        Run(long seed) {
            this.random = new Random(seed);
            this.commands = new RandomCommands(random, first.state());
        }

        int play() {
            for (int i = 0; i < COMMANDS; i++) {
                if (random.nextInt(50) == 0) {
                    term++;
                }
                if (i == COMMANDS / 2 && random.nextBoolean()) {
                    recover();
                }
                if (random.nextInt(40) == 0) {
                    second = new Coordinator(ClusterState.of(second.state().image()));
                }
                apply(random.nextInt(10) == 0 ? commands.upload().orElseGet(commands::next) : commands.next());
            }
            assertNoSentences();
            heal();
            assertNoSentences();
            int ended = 0;
            for (Job job : first.state().jobs()) {
                assertThat(job.isEnded())
                        .as("%s is %s for ever", job, job.state())
                        .isTrue();
                ended++;
            }
            return ended;
        }

        /**
         * Starts a new generation, as a recovery or a restore does. No job may run by itself, and no id may come again.
         */
        private void recover() {
            long lastLost = first.state().lastJobNumber() + 1_000;
            term = Generations.termBefore(Generations.of(term) + 1) + 1;
            apply(new Command.BeginIncarnation("recovered"));
            assertThat(first.state().liveJobs())
                    .allMatch(job -> job.state().isStopping()
                            || (job.isSuspended() && job.resume().pending().isEmpty()));
            assertThat(first.state().nextJobId().number()).isGreaterThan(lastLost);
        }

        /** From now on no worker dies, and every attempt commits. */
        private void heal() {
            for (int i = 0; i < ENOUGH && !first.state().liveJobs().isEmpty(); i++) {
                Optional<Attempt> live = commands.liveAttempt();
                Optional<Command> placed = commands.placed();
                if (live.isPresent()) {
                    apply(commands.commit(live.get()));
                } else {
                    apply(placed.or(commands::upload).or(commands::resume).orElseGet(commands::register));
                }
            }
        }

        /** A string with a space must have come in a command. Otherwise rewording it would change the state hash. */
        private void assertNoSentences() {
            Set<String> texts = new HashSet<>();
            addTexts(first.state().image(), texts);
            texts.removeAll(givenTexts);
            assertThat(texts).as("texts that the core has composed").noneMatch(text -> text.contains(" "));
        }

        private static void addTexts(Object value, Set<String> texts) {
            if (value instanceof String text) {
                texts.add(text);
            } else if (value instanceof Optional<?> optional) {
                optional.ifPresent(content -> addTexts(content, texts));
            } else if (value instanceof List<?> list) {
                list.forEach(element -> addTexts(element, texts));
            } else if (value instanceof Record) {
                for (RecordComponent component : value.getClass().getRecordComponents()) {
                    try {
                        addTexts(component.getAccessor().invoke(value), texts);
                    } catch (ReflectiveOperationException e) {
                        throw new LinkageError(e.getMessage(), e);
                    }
                }
            }
        }

        private void apply(Command command) {
            addTexts(command, givenTexts);
            index++;
            millis += random.nextInt(20) - 5;
            int format = LogFormat.FIRST + random.nextInt(2);
            EntryPosition position = new EntryPosition(term, index, millis, format);
            Decision decision = first.apply(position, command);
            Decision other = second.apply(position, command);
            assertThat(other).isEqualTo(decision);
            for (Event event : decision.events()) {
                begun += event instanceof Event.StepBegan ? 1 : 0;
                undone += event instanceof Event.StepsUndone ? 1 : 0;
            }
            long after = first.state().hash();
            if (index % 10 == 0) { // A difference persists, so it need not be looked for after every command.
                assertThat(second.state().hash()).as("hash after %s", command).isEqualTo(after);
            }
            if (decision.events().isEmpty()) {
                assertThat(after).as(() -> command + " without events").isEqualTo(hash);
            }
            hash = after;
            assertThat(Invariants.violations(first.state()))
                    .as(() -> "after " + command + ": " + decision)
                    .isEmpty();
        }
    }
}
