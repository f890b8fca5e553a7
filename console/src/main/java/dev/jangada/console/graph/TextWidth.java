package dev.jangada.console.graph;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Estimates the width of a text in the picture of a job. The reader's font is not known, so the widths are those of
 * DejaVu Sans, which is the widest of the usual ones.
 */
final class TextWidth {
    /** The pixels per em of a title and of the other lines, as in graph.css. Bold letters are wider by an eighth. */
    private static final double TITLE_PIXELS = 13 * 1.125;

    private static final double LINE_PIXELS = 12;
    private static final String ELLIPSIS = "…";
    private static final String NARROW = " !'(),-./:;I[]fijlrt|·";
    private static final String WIDE = "%@MWmw";

    /** What a reader sees as one character, such as a letter with its accents, or a flag. */
    private static final Pattern GLYPH = Pattern.compile("\\X");

    private TextWidth() {}

    /** Returns the width of a line in pixels. */
    static double of(GraphText.Line line) {
        return pixelsPerEm(line)
                * glyphs(line).stream().mapToDouble(TextWidth::ems).sum();
    }

    /** Shortens a line in its middle, because the end of a source line or a path says the most. */
    static String fitted(GraphText.Line line, double pixels) {
        if (of(line) <= pixels) {
            return line.text();
        }
        List<String> glyphs = glyphs(line);
        double half = (pixels / pixelsPerEm(line) - ems(ELLIPSIS)) / 2;
        return String.join("", first(glyphs, half))
                + ELLIPSIS
                + String.join("", first(glyphs.reversed(), half).reversed());
    }

    private static List<String> first(List<String> glyphs, double roomEms) {
        int count = 0;
        for (double left = roomEms; count < glyphs.size() && ems(glyphs.get(count)) <= left; count++) {
            left -= ems(glyphs.get(count));
        }
        return glyphs.subList(0, count);
    }

    private static double pixelsPerEm(GraphText.Line line) {
        return line.style().equals("title") ? TITLE_PIXELS : LINE_PIXELS;
    }

    private static List<String> glyphs(GraphText.Line line) {
        return GLYPH.matcher(line.text()).results().map(MatchResult::group).toList();
    }

    private static double ems(String glyph) {
        int first = glyph.codePointAt(0);
        if (NARROW.indexOf(first) >= 0) {
            return 0.4;
        } else if (first > 0xff && Character.isEmoji(first)) {
            return 1.3;
        } else if (WIDE.indexOf(first) >= 0 || (first > 0xff && !Character.isLowerCase(first))) {
            return 1;
        }
        return Character.isLowerCase(first) || Character.isDigit(first) ? 0.64 : 0.78;
    }
}
