package dev.jangada.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.NodeList;

/** Checks that the client and the embedded cluster show an application nothing but Jangada and SLF4J. */
class PublishedArtifactsIT {
    private static final String OWN_ENTRY =
            "dev/jangada/.*|META-INF/(MANIFEST.MF|LICENSE|NOTICE|services/dev\\.jangada\\..*)";

    @Test
    void onlyTheApiAndSlf4jAreVisibleDependencies() throws Exception {
        assertThat(dependencies(Artifact.EMBEDDED)).containsExactly("jangada-client");
        assertThat(dependencies(Artifact.CLIENT)).containsExactlyInAnyOrder("jangada-api", "slf4j-api");
        assertThat(dependencies(new Artifact("api"))).isEmpty();
        assertThat(dependencies(new Artifact("")))
                .as("what all modules inherit")
                .isEmpty();
    }

    @Test
    void everyFileIsInJangadasNamespace() throws IOException {
        for (Artifact artifact : List.of(Artifact.CLIENT, Artifact.EMBEDDED)) {
            assertThat(entries(artifact))
                    .as("files that %s must relocate or leave out", artifact.id())
                    .isNotEmpty()
                    .filteredOn(name -> !name.matches(OWN_ENTRY))
                    .isEmpty();
        }
    }

    @Test
    void noClassIsInTwoOfTheJars() throws IOException {
        Set<String> seen = new HashSet<>();
        for (Artifact artifact :
                List.of(new Artifact("api"), new Artifact("lib/tables"), Artifact.CLIENT, Artifact.EMBEDDED)) {
            assertThat(entries(artifact).stream().filter(name -> name.endsWith(".class") && !seen.add(name)))
                    .as(artifact.id())
                    .isEmpty();
        }
    }

    private static Set<String> entries(Artifact artifact) throws IOException {
        try (ZipFile jar = new ZipFile(artifact.jar().toFile())) {
            return jar.stream()
                    .filter(entry -> !entry.isDirectory())
                    .map(ZipEntry::getName)
                    .collect(Collectors.toSet());
        }
    }

    /** Returns the dependencies that Maven and Gradle pass on to an application. */
    private static List<String> dependencies(Artifact artifact) throws Exception {
        NodeList ids = (NodeList) XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                        "/project/dependencies/dependency[not(scope='test' or optional='true')]/artifactId",
                        DocumentBuilderFactory.newInstance()
                                .newDocumentBuilder()
                                .parse(artifact.pom().toFile()),
                        XPathConstants.NODESET);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < ids.getLength(); i++) {
            names.add(ids.item(i).getTextContent());
        }
        return names;
    }
}
