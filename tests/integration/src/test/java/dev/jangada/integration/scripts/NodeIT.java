package dev.jangada.integration.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.integration.support.ExternalCommand;
import dev.jangada.integration.support.UserShell;
import dev.jangada.integration.support.WebSite;
import dev.jangada.testsupport.LongForm;
import dev.jangada.testsupport.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Node package: its own tests, and the programs of the course. */
@Tag("processes")
class NodeIT {
    @TempDir
    private Path directory;

    private UserShell shell() {
        return new UserShell(directory);
    }

    @BeforeEach
    void requireNode() {
        Tool.NODE.require();
    }

    @Test
    void unitTestsPass() {
        shell().succeed("node --test " + UserShell.PACKAGES.resolve("node/test/values.test.js"));
    }

    @Test
    void olderNodeIsRefused() {
        String script = "Object.defineProperty(process.versions, 'node', {value: '24.11.1'}); require('jangada-mr')";

        assertThat(shell().fail("node -e \"" + script + "\"")).contains("needs Node 26 or later", "is Node 24.11.1");
    }

    @Test
    @LongForm
    void jobsWorkOnTheEngine() {
        shell().succeed("node --test " + UserShell.PACKAGES.resolve("node/test/exec.test.js"));
    }

    @Test
    @LongForm
    void declarationsDescribeTheApi() {
        Tool.TYPESCRIPT.require();
        shell().succeed("tsc --noEmit --strict --target es2020 --moduleResolution node "
                + UserShell.PACKAGES.resolve("node/test/types.ts"));
    }

    @Test
    void exampleOfTheCoursePageRunsAsWritten() throws IOException {
        String page = Files.readString(ExternalCommand.PROJECT.resolve("docs/guides/course.md"));
        int start = page.indexOf("```js\nncdc.mr.exec(") + "```js\n".length();
        String example = page.substring(start, page.indexOf("```", start));
        assertThat(Files.readString(ExternalCommand.PROJECT.resolve("examples/course/hottest-years.js")))
                .endsWith(example);
        assertThat(shell().succeed("""
                jangada data put ncdc $EXAMPLES/data/ncdc.txt --key-column 1
                node $EXAMPLES/course/hottest-years.js
                jangada data get hottest
                """)).contains("[ { '1949': 111 }, { '1950': 22 } ]", "1949\t111\n1950\t22\n");
    }

    @Test
    @LongForm
    void fiveWorkflowsOfTheCourseRun() throws IOException {
        try (WebSite site = new WebSite(7, -1)) {
            String printed = shell().succeed("node $EXAMPLES/course/workflows.js " + site.url(0) + " 'href=[35]' on");
            assertThat(printed).endsWith(site.url(0) + "\n" + site.url(1) + "\n" + site.url(2) + "\n");
            assertThat(site.requests()).hasSize(7).doesNotHaveDuplicates();
            assertThat(shell().succeed("jangada data get pages --keys-only").lines())
                    .containsExactlyInAnyOrderElementsOf(site.urls().toList());
            assertThat(shell().succeed("jangada data get urls").lines())
                    .hasSize(7)
                    .contains(site.url(0) + "\t7", site.url(6) + "\t1");
            assertThat(shell().succeed("jangada data get matches --keys-only").lines())
                    .containsExactlyInAnyOrder(site.url(1), site.url(2));
            assertThat(shell().succeed("jangada data get linked-from " + site.url(4)))
                    .isEqualTo("[\"" + site.url(1) + "\"]\n");
        }
    }
}
