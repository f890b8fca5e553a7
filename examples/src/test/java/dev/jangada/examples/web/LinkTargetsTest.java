package dev.jangada.examples.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.api.text.Utf8;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkTargetsTest {

    @Test
    void anyQuotesAndAnyCaseMakeALink() {
        assertThat(links("<a href=\"x y\">1</a><A HREF='b'>2</A><a\nclass=c href = c.html>3</a><AREA href=d/e>"))
                .containsExactly("x y", "b", "c.html", "d/e");
    }

    @Test
    void otherTagsAndAttributesMakeNone() {
        assertThat(links("<link href=a><abbr href=b><a data-href=c><a name=d>href=e</a><p>< a href=f>"))
                .isEmpty();
    }

    @Test
    void attributesAfterAndBeforeDoNotDisturb() {
        assertThat(links("<a title=\"1 > 0\" disabled href=\"a\" href=\"b\" / ><br/><a/href=c/>"))
                .containsExactly("a", "c/");
    }

    @Test
    void commentsScriptsAndStylesArePassedOver() {
        assertThat(links("<!-- <a href=a> --><script>'<a href=b>'</SCRIPT ><style><a href=c></style><a href=d>"))
                .containsExactly("d");
    }

    @Test
    void spaceAroundIsDroppedAndEntitiesAreDecoded() {
        assertThat(links("<a href=\" \n a?b=1&amp;c=2&lt;&amp;amp;\t \"><a href=\"\"><a href=\"x\n\ty\">"))
                .containsExactly("a?b=1&c=2<&amp;", "xy");
    }

    @Test
    void malformedPagesYieldTheirRecognizableLinks() {
        assertThat(links("<a href=a><a href=\"b")).containsExactly("a");
        assertThat(links("<a =x =href href>=<a href=><a href=c>")).containsExactly("c");
        assertThat(links("<!-- <a href=a>")).isEmpty();
        assertThat(links("<script><a href=a>")).isEmpty();
        assertThat(links("")).isEmpty();
        assertThat(links("<")).isEmpty();
    }

    @Test
    void bytesThatAreNotUtf8ArePercentEncoded() {
        byte[] page = {'<', 'a', ' ', 'h', 'r', 'e', 'f', '=', (byte) 0xff, (byte) 0x80, '>'};

        assertThat(WebPage.targets(Utf8.wrap(page))).containsExactly("%FF%80");
    }

    @Test
    void unclosedLinkContinuesInTheNextParagraphAsInABrowser() {
        assertThat(links("<p><a href=a>1<p>2")).containsExactly("a", "a");
    }

    private static List<String> links(String page) {
        return WebPage.targets(Utf8.of(page));
    }
}
