// Draws the Mermaid diagrams of a page. The theme would load Mermaid from another host, so .ci/docs puts a copy beside
// this file. Without that copy, as in "mkdocs serve", a diagram stays readable as text.
(() => {
  const diagrams = [...document.querySelectorAll('pre.diagram')];
  if (diagrams.length === 0) return;
  const library = document.createElement('script');
  library.src = new URL('mermaid.min.js', document.currentScript.src);
  library.onload = async () => {
    // Diagrams have a light background in both color schemes, so they need not be drawn again when it changes.
    mermaid.initialize({startOnLoad: false, theme: 'neutral'});
    for (const [index, source] of diagrams.entries()) {
      const figure = document.createElement('div');
      figure.className = 'diagram';
      figure.innerHTML = (await mermaid.render(`diagram-${index}`, source.textContent)).svg;
      source.replaceWith(figure);
    }
  };
  document.head.append(library);
})();
