package dev.jangada.storage.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.storage.JobIdentity;
import dev.jangada.storage.Manifest;
import dev.jangada.storage.PartSummary;
import dev.jangada.storage.StorageException;
import dev.jangada.storage.support.JsonFile.Style;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class JsonFileTest {
    private record Sample(int slots, boolean isOpen, DayOfWeek day, Instant time, List<PartSummary> parts) {}

    private record Older(int slots) {}

    private static final PartSummary PART = new PartSummary("part-r-00000", 0, 7, 1L << 40, -1);
    private static final Sample SAMPLE = new Sample(2, true, DayOfWeek.MONDAY, Instant.EPOCH, List.of(PART));

    private static JsonFile<Sample> file(Style style) {
        return new JsonFile<>(Sample.class, style, "write it again");
    }

    private static byte[] changed(byte[] bytes, String from, String to) {
        String text = new String(bytes, UTF_8);
        assertThat(text).contains(from);
        return text.replace(from, to).getBytes(UTF_8);
    }

    @ParameterizedTest
    @EnumSource
    void readsWhatItWrote(Style style) throws StorageException {
        assertThat(file(style).decode(file(style).encode(SAMPLE), "a.json")).isEqualTo(SAMPLE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "slots":2,   | ''                 | the field slots is missing
            "records":7, | ''                 | the field records is missing
            "slots":2    | "slots":null       | /slots is not a whole number
            "slots":2    | "slots":2.5        | /slots is not a whole number
            "slots":2    | "slots":4294967298 | it is not the expected JSON
            true         | "true"             | it is not the expected JSON
            MONDAY       | SOME_DAY           | there is no such DayOfWeek
            1970-        | soon-              | could not be parsed
            "records":7  | "records":-7       | is negative
            [{           | [null,{            | /parts/0 is not an object
            }]}          | }                  | it is not the expected JSON
            "format":1,  | ''                 | it does not start with a format number
            """)
    void refusesAMissingOrInvalidFieldEvenInAnEditableFile(String from, String to, String reason) {
        byte[] bytes = changed(file(Style.COMPACT).encode(SAMPLE), from, to);
        assertThatThrownBy(() -> file(Style.EDITABLE).decode(bytes, "a.json"))
                .hasMessageStartingWith("a.json is damaged (")
                .hasMessageContaining(reason)
                .hasMessageEndingWith("): write it again.");
    }

    @Test
    void refusesAnotherFormat() {
        assertThatThrownBy(() -> file(Style.COMPACT).decode("{\"format\":2}".getBytes(UTF_8), "a.json"))
                .hasMessage("a.json was written by another version of Jangada (it has format 2, in a layout that"
                        + " this version cannot read): keep it, and use the version that wrote it.");
    }

    @ParameterizedTest
    @EnumSource(names = "EDITABLE", mode = EnumSource.Mode.EXCLUDE)
    void otherFieldsUnderTheSameNumberAreNotCalledDamage(Style style) {
        JsonFile<Older> older = new JsonFile<>(Older.class, style, "write it again");
        assertThatThrownBy(() -> file(style).decode(older.encode(new Older(2)), "a.json"))
                .hasMessageStartingWith("a.json was written by another version");
        assertThatThrownBy(() -> older.decode(file(style).encode(SAMPLE), "a.json"))
                .hasMessageStartingWith("a.json was written by another version");
    }

    @ParameterizedTest
    @EnumSource(names = "EDITABLE", mode = EnumSource.Mode.EXCLUDE)
    void olderLayoutIsMigratedAndStillChecked(Style style) throws StorageException {
        JsonFile<Older> older = new JsonFile<>(Older.class, style, "write it again");
        JsonFile<Sample> both = file(style)
                .alsoReading(
                        older, old -> new Sample(old.slots(), true, DayOfWeek.MONDAY, Instant.EPOCH, List.of(PART)));
        byte[] bytes = older.encode(new Older(2));
        assertThat(both.decode(bytes, "a.json")).isEqualTo(SAMPLE);
        assertThatThrownBy(() -> both.decode(changed(bytes, "\"slots\"", " \"slots\""), "a.json"))
                .hasMessageStartingWith("a.json is damaged");
    }

    @Test
    void checksumDetectsAnotherValidValue() {
        byte[] bytes = changed(file(Style.CHECKSUMMED).encode(SAMPLE), "\"slots\":2", "\"slots\":3");
        assertThatThrownBy(() -> file(Style.CHECKSUMMED).decode(bytes, "a.json"))
                .hasMessageContaining("was changed");
    }

    @Test
    void onlyAnEditableFileMayHaveAnotherLayout() throws StorageException {
        byte[] bytes = file(Style.COMPACT).encode(SAMPLE);
        assertThat(file(Style.EDITABLE).decode(bytes, "a.json")).isEqualTo(SAMPLE);
        assertThatThrownBy(() -> file(Style.INDENTED).decode(bytes, "a.json")).hasMessageContaining("was changed");
    }

    @Test
    void totalsOfAManifestMustMatchItsParts() {
        byte[] manifest = ManifestJson.encode(new Manifest(new JobIdentity("c", "x", "job-1"), "d", List.of(PART)));
        byte[] bytes = changed(manifest, "\n  \"records\" : 7", "\n  \"records\" : 8");
        assertThatThrownBy(() -> ManifestJson.decode(bytes, "a.json")).hasMessageContaining("totals do not match");
    }
}
