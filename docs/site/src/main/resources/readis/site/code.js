// Colors the code. highlight.js discards markup, so for a listing with links its colors are copied instead.
// For printing, it also marks the lines, because paper cannot scroll.
"use strict";

function textNodes(element) {
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  const nodes = [];
  for (let start = 0; walker.nextNode(); start += walker.currentNode.length) nodes.push({ node: walker.currentNode, start });
  return nodes;
}

// A listing of the source also has notes between its lines, and recorded values beside them.
const codeNodes = code => textNodes(code).filter(({ node }) => !node.parentNode.closest(".note, .values"));

function highlight(code, language) {
  const nodes = codeNodes(code);
  const colored = document.createElement("code");
  colored.innerHTML = hljs.highlight(nodes.map(({ node }) => node.data).join(""), { language, ignoreIllegals: true }).value;
  if (code.children.length === 0) code.replaceChildren(...colored.childNodes);
  else copyColors(textNodes(colored).map(({ node }) => node), nodes.map(({ node }) => node));
}

// Both lists of text nodes have the same text, cut in different places. Cuts each at the other's places too.
function copyColors(tokens, nodes) {
  for (let t = 0, n = 0; t < tokens.length && n < nodes.length;) {
    const token = tokens[t], node = nodes[n];
    const length = Math.min(token.length, node.length);
    if (token.length > length) tokens[t] = token.splitText(length); else t++;
    if (node.length > length) nodes[n] = node.splitText(length); else n++;
    const className = token.parentNode.className;
    if (className) {
      const span = Object.assign(document.createElement("span"), { className });
      node.replaceWith(span);
      span.append(node);
    }
  }
}

// Puts each line in an element, so that the style sheet can indent the rest of a wrapped line and draw an arrow before it.
function markLines(code) {
  const nodes = textNodes(code);
  // Backwards, because extracting a line shortens its text nodes.
  for (const { 0: text, index } of [...code.textContent.matchAll(/.+/g)].reverse()) {
    const first = nodes.findLast(({ start }) => start <= index);
    const last = nodes.findLast(({ start }) => start < index + text.length);
    const range = new Range();
    range.setStart(first.node, index - first.start);
    range.setEnd(last.node, index + text.length - last.start);
    const line = document.createElement("span");
    line.className = "line";
    line.style.setProperty("--indent", `${text.match(/^[-+]? */)[0].length}ch`);
    line.append(range.extractContents());
    range.insertNode(line);
  }
}

// A block that is too short for both its `orphans` and its `widows` could leave one line alone on a page.
function keepShortBlockWhole(pre) {
  const orphansAndWidows = 12;
  if (pre.textContent.trimEnd().split("\n").length < orphansAndWidows) pre.style.breakInside = "avoid";
}

addEventListener("beforeprint", () => {
  document.querySelectorAll("pre:not(.numbered) code").forEach(markLines);
  document.querySelectorAll("pre").forEach(keepShortBlockWhole);
}, { once: true });

document.querySelectorAll("pre code[class^=language-]").forEach(code => {
  const language = code.className.replace("language-", "");
  if (hljs.getLanguage(language)) highlight(code, language);
});
