package dev.jangada.chaos.report;

import dev.jangada.chaos.report.ChaosReport.Section;
import dev.jangada.chaos.run.RunResult;
import dev.jangada.chaos.run.Timeline;
import dev.jangada.chaos.run.Timeline.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * Renders the report as a self-contained HTML page, with the console's stylesheet and icon. The timeline is an SVG
 * chart with one lane per kind of entry, and a tooltip on each mark.
 */
final class HtmlPage {
    private static final int WIDTH = 1_200;
    private static final int LEFT = 110;
    private static final int LANE = 28;

    /** Cells with more characters may wrap. */
    private static final int SHORT_CELL = 30;

    private static final List<Lane> LANES = List.of(
            new Lane(Kind.FAULT, "fault", "warn-fill"),
            new Lane(Kind.ELECTION, "new leader", "quiet"),
            new Lane(Kind.HEALTHY, "healthy again", "healthy"),
            new Lane(Kind.WORK_RESUMED, "new job done", "healthy"),
            new Lane(Kind.VIOLATION, "violation", "bad"));

    private final RunResult result;
    private final String title;
    private final List<Section> sections;

    HtmlPage(RunResult result, String title, List<Section> sections) {
        this.result = result;
        this.title = title;
        this.sections = sections;
    }

    /** A row of the chart. Its color is the name of a variable in the stylesheet. */
    private record Lane(Kind kind, String label, String color) {}

    String text() throws IOException {
        String tone = switch (result.outcome()) {
            case PASSED -> "HEALTHY";
            case FAILED -> "DOWN";
            case INCONCLUSIVE, NOT_TESTED -> "DEGRADED";
        };
        String icon = Base64.getEncoder().encodeToString(consoleFile("icon.svg"));
        String style = new String(consoleFile("console.css"), StandardCharsets.UTF_8);
        StringBuilder page =
                new StringBuilder("""
                <!doctype html>
                <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
                <title>%s</title><link rel="icon" href="%s"><style>%s</style></head>
                <body><div id="app"><header><strong><img src="%2$s" alt="" height="26"> Jangada</strong></header><main>
                <section class="summary %s"><h1>%1$s</h1>
                """.formatted(escape(title), "data:image/svg+xml;base64," + icon, style, tone));
        Summary.conclusions(result)
                .forEach(line -> page.append("<p>").append(escape(line)).append("</p>\n"));
        page.append("</section>\n<section><h2>Timeline</h2>\n")
                .append(picture())
                .append("</section>\n");
        sections.forEach(section -> table(page, section));
        page.append("<section><details><summary>All events</summary><pre>");
        result.timeline()
                .entries()
                .forEach(entry -> page.append(escape(entry.toString())).append('\n'));
        return page.append("</pre></details></section>\n</main></div></body></html>\n")
                .toString();
    }

    private static byte[] consoleFile(String name) throws IOException {
        try (InputStream in = HtmlPage.class.getResourceAsStream("/console/" + name)) {
            if (in == null) {
                throw new IOException("the console's file " + name + " is not on the class path");
            }
            return in.readAllBytes();
        }
    }

    /** The stylesheet expects a body for each row, and shows the label of a cell on a narrow screen. */
    private static void table(StringBuilder page, Section section) {
        page.append("<section><h2>").append(escape(section.title())).append("</h2>\n<table><thead><tr>");
        section.columns()
                .forEach(column -> page.append("<th>").append(escape(column)).append("</th>"));
        page.append("</tr></thead>\n");
        for (List<String> row : section.rows()) {
            page.append("<tbody><tr>");
            for (int i = 0; i < row.size(); i++) {
                String style = row.get(i).length() > SHORT_CELL ? " class=\"long\"" : "";
                page.append("<td data-label=\"%s\"%s>%s</td>"
                        .formatted(escape(section.columns().get(i)), style, escape(row.get(i))));
            }
            page.append("</tr></tbody>\n");
        }
        page.append("</table></section>\n");
    }

    private String picture() {
        List<Timeline.Entry> entries = result.timeline().entries();
        long span = Math.max(1, entries.isEmpty() ? 1 : millis(entries.get(entries.size() - 1)));
        int axis = LANES.size() * LANE + 16;
        StringBuilder svg = new StringBuilder(
                "<svg viewBox=\"0 0 %s %s\" font-size=\"13\" fill=\"var(--quiet)\">\n".formatted(WIDTH + 6, axis + 4));
        for (Lane lane : LANES) {
            int y = LANES.indexOf(lane) * LANE;
            svg.append("<text y=\"%s\">%s</text>".formatted(y + 19, lane.label()));
            svg.append("<path d=\"M%s %sH%s\" stroke=\"var(--line)\"/>\n".formatted(LEFT, y + LANE / 2, WIDTH));
            for (int i = 0; i < entries.size(); i++) {
                Timeline.Entry entry = entries.get(i);
                if (entry.kind() == lane.kind()) {
                    long x = LEFT + millis(entry) * (WIDTH - LEFT) / span;
                    long end = entry.kind() == Kind.FAULT ? LEFT + healed(entries, i) * (WIDTH - LEFT) / span : x;
                    svg.append(("<rect x=\"%s\" y=\"%s\" width=\"%s\" height=\"18\" rx=\"2\""
                                    + " fill=\"var(--%s)\"><title>%s</title></rect>\n")
                            .formatted(x, y + 5, Math.max(4, end - x), lane.color(), escape(entry.toString())));
                }
            }
        }
        svg.append("<text x=\"%s\" y=\"%s\">0 s</text>".formatted(LEFT, axis));
        svg.append("<text x=\"%s\" y=\"%s\" text-anchor=\"end\">%s s</text>\n".formatted(WIDTH, axis, span / 1000));
        return svg.append("</svg>\n").toString();
    }

    /** Returns when the fault at index {@code begin} was healed, in milliseconds. */
    private static long healed(List<Timeline.Entry> entries, int begin) {
        for (int i = begin; i < entries.size(); i++) {
            if (entries.get(i).kind() == Kind.HEALED) {
                return millis(entries.get(i));
            }
        }
        return millis(entries.get(begin));
    }

    private static long millis(Timeline.Entry entry) {
        return entry.at().toMillis();
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
