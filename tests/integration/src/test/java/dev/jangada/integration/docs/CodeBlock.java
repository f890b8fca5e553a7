package dev.jangada.integration.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fenced code block in a Markdown page.
 *
 * @param line the number of the line with the opening fence, from 1
 * @param language the word after the opening fence, or an empty string
 * @param code the lines between the fences
 * @param textBefore the text between the previous block and this one, without surrounding white space
 */
record CodeBlock(int line, String language, String code, String textBefore) {
    /** The root of the repository. Tests run in the directory of their module. */
    static final Path PROJECT = Path.of("../..").toAbsolutePath().normalize();

    private static final Pattern FENCED =
            Pattern.compile("^ *```(\\w*)\n(.*?)^ *```$", Pattern.DOTALL | Pattern.MULTILINE);

    /** Returns the blocks of a page, in order. */
    static List<CodeBlock> readAll(Path page) throws IOException {
        String text = Files.readString(page);
        List<CodeBlock> blocks = new ArrayList<>();
        Matcher block = FENCED.matcher(text);
        int previousEnd = 0;
        while (block.find()) {
            int line = (int) text.substring(0, block.start()).lines().count() + 1;
            String textBefore = text.substring(previousEnd, block.start()).strip();
            blocks.add(new CodeBlock(line, block.group(1), block.group(2), textBefore));
            previousEnd = block.end();
        }
        return blocks;
    }

    /** Returns the contents of an HTML comment directly above the block, or an empty string if there is none. */
    String comment() {
        if (!textBefore.endsWith("-->")) {
            return "";
        }
        int start = textBefore.lastIndexOf("<!--") + "<!--".length();
        return textBefore.substring(start, textBefore.length() - "-->".length()).strip();
    }
}
