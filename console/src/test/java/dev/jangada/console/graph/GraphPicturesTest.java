package dev.jangada.console.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.protocol.v1.EdgeKind;
import dev.jangada.protocol.v1.GraphEdge;
import dev.jangada.protocol.v1.JobGraphResponse;
import dev.jangada.protocol.v1.StepLoop;
import java.awt.geom.Rectangle2D;
import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class GraphPicturesTest {

    private static final String NAME = "<b>\"a&b'\u0001`";

    /** Returns an input that a step in a loop reads, and an output. */
    private static JobGraphResponse graph() {
        JobGraphResponse.Builder graph = JobGraphResponse.newBuilder();
        StepLoop loop = StepLoop.newBuilder()
                .setId(1)
                .setLine("Loop.java:3")
                .setMaxIterations(9)
                .build();
        graph.addLoopsBuilder().setLoop(loop);
        graph.addNodesBuilder().setId("input/").setTitle(NAME);
        graph.addNodesBuilder()
                .setId("step/1")
                .setTitle("sum")
                .setSubtitle("Loop.java:4")
                .getStepBuilder()
                .setEntry(1)
                .setLoop(loop);
        graph.addNodesBuilder().setId("output").setTitle("output");
        graph.addEdgesBuilder().setFrom("input/").setTo("step/1").setKind(EdgeKind.BROADCAST);
        graph.addEdgesBuilder().setFrom("step/1").setTo("output").setKind(EdgeKind.OUTPUT);
        return graph.build();
    }

    @ParameterizedTest
    @ValueSource(ints = {300, 2_000})
    void svgIsWellFormedWhateverTheNamesAre(int width) throws Exception {
        Document svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(GraphSvg.inConsole(graph(), "job-1", width))));
        assertThat(svg.getElementsByTagName("b").getLength()).isZero();
        assertThat(svg.getElementsByTagName("path").getLength()).isEqualTo(4);
        assertThat(svg.getDocumentElement().getTextContent()).contains("<b>\"a&b'", "Loop.java:4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noEdgeCrossesTheTitleOfALoop(boolean isDownward) {
        JobGraphResponse graph = graph();
        GraphLayout layout = new GraphLayout(graph, isDownward);
        GraphLayout.Box box = layout.titleOf(graph.getLoops(0));
        Rectangle2D title = new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height());
        for (GraphEdge edge : graph.getEdgesList()) {
            List<GraphLayout.Box> points = layout.points(edge);
            for (int i = 1; i < points.size(); i++) {
                GraphLayout.Box from = points.get(i - 1);
                assertThat(title.intersectsLine(
                                from.x(),
                                from.y(),
                                points.get(i).x(),
                                points.get(i).y()))
                        .isFalse();
            }
        }
    }

    @Test
    void mermaidHasTheLoopAsASubgraphAndNoMarkupFromNames() {
        assertThat(GraphMermaid.of(graph()))
                .contains("subgraph loop1", "n0 -.->", "#60;b#62;#34;a#38;b")
                .doesNotContain("<b>");
    }
}
