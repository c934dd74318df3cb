// The contents, links on headings, copy buttons, and the search. Nothing is loaded from a network.
"use strict";

// On a narrow screen the contents begin folded. On a wide one they scroll on their own, to the current page.
const contents = document.querySelector("details.contents");
const narrow = matchMedia("(max-width: 60rem)");
function arrangeContents() {
  contents.open = !narrow.matches;
  const current = contents.querySelector("[aria-current]");
  if (!contents.open || !current) return;
  const offset = current.getBoundingClientRect().top - contents.getBoundingClientRect().top;
  contents.scrollTop += offset - contents.clientHeight / 3;
}
if (contents) {
  arrangeContents();
  narrow.addEventListener("change", arrangeContents);
}

document.querySelectorAll("main :is(h2, h3, h4)[id]").forEach(heading => {
  if (heading.querySelector("a")) return;
  const link = Object.assign(document.createElement("a"), { className: "self", href: "#" + heading.id });
  link.append(...heading.childNodes);
  heading.append(link);
});

// What a diff leaves in the file: its added and unchanged lines, without the column of signs.
const newCode = diff => diff.replace(/^-.*\n?/gm, "").replace(/^[+ ]/gm, "");

const codeIn = code => codeNodes(code).map(({ node }) => node.data).join("");

async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // A page from a web server without HTTPS has only the older interface.
  const fill = event => { event.clipboardData.setData("text/plain", text); event.preventDefault(); };
  addEventListener("copy", fill, { once: true });
  if (!document.execCommand("copy")) throw new Error("the browser refused to copy");
}

document.querySelectorAll("main pre > code").forEach(code => {
  const isDiff = code.classList.contains("language-diff");
  const label = isDiff ? "Copy the new code" : "Copy";
  const button = Object.assign(document.createElement("button"), { className: "copy", textContent: label });
  button.ariaLive = "polite";
  button.addEventListener("click", async () => {
    const text = isDiff ? newCode(codeIn(code)) : codeIn(code);
    button.textContent = await copy(text).then(() => "Copied", () => "Not copied");
    setTimeout(() => button.textContent = label, 2000);
  });
  // The button is outside the block, so that it neither scrolls nor is selected with the code.
  const block = code.parentNode;
  const listing = Object.assign(document.createElement("div"), { className: "listing" });
  block.replaceWith(listing);
  listing.append(button, block);
});

// A block that scrolls says so, because a phone shows no scroll bar. Not every browser lets the keyboard reach it.
const scrolling = new ResizeObserver(blocks => blocks.forEach(({ target }) => {
  if (target.classList.toggle("scrolls", target.scrollWidth > target.clientWidth)) target.tabIndex = 0;
  else target.removeAttribute("tabindex");
}));
document.querySelectorAll("main :is(pre, table)").forEach(block => scrolling.observe(block));

addEventListener("beforeprint", () => document.querySelectorAll("main details").forEach(answer => answer.open = true));

const root = document.documentElement.dataset.root;
const field = document.getElementById("search");
const found = document.getElementById("found");

// A script must run only once, but one that has failed to load is requested again.
const scripts = {};
function load(name) {
  return scripts[name] ??= new Promise((onload, onerror) =>
    document.head.append(Object.assign(document.createElement("script"), { src: root + "assets/" + name, onload, onerror })))
    .catch(failure => { delete scripts[name]; throw failure; });
}

// The text is large, so it is loaded and indexed only when the reader begins to search.
let index;
async function loadIndex() {
  await Promise.all(["lunr.js", "ranking.js", "search.js"].map(load));
  return index ??= searcher(window.book, window.glossary);
}

// The index of the source is loaded only when a query could be a name.
let memberIndex;
async function findMembers(query) {
  if (!/^[\w.#:]+(\(.*)?$/.test(query)) return [];
  await load("members.js");
  return (memberIndex ??= memberSearcher(window.members))(query);
}

const MOST_MEMBERS = 20;
const MOST_MEMBERS_BESIDE_THE_BOOK = 5;

const linkTo = ({ link, title }) => Object.assign(document.createElement("a"), { href: root + link, textContent: title });

function resultItem(result) {
  const item = document.createElement("li");
  item.append(linkTo(result), Object.assign(document.createElement("p"), { textContent: result.passage }));
  return item;
}

// For an ordinary word, the best names are in one row that stays in view below the book's sections.
function membersRow(members) {
  const row = Object.assign(document.createElement("li"), { className: "members", textContent: "In the source:" });
  row.append(...members.slice(0, MOST_MEMBERS_BESIDE_THE_BOOK).map(linkTo));
  return row;
}

const notice = textContent => Object.assign(document.createElement("li"), { textContent });

// The items to show for a query, and a summary for a screen reader.
async function resultsFor(query) {
  const find = await loadIndex();
  const members = await findMembers(query);
  const sections = find(query)
    .map(section => ({ ...section, title: section.heading ? section.page + " › " + section.heading : section.page }));
  const areMembersFirst = (looksLikeCode(query) && members[0]?.isWholeName) || sections.length === 0;
  const best = areMembersFirst ? [...members.slice(0, MOST_MEMBERS), ...sections] : sections;
  const items = best.map(resultItem);
  if (!areMembersFirst && members.length > 0) items.push(membersRow(members));
  if (query && best.length === 0) items.push(notice("Nothing found."));
  return [items, `Results: ${best.length}`];
}

const LOADING = "Loading the search index …";
const NOT_LOADED = "The search index could not be loaded. Press Enter to try again.";

function showFound(query, items, summary) {
  found.replaceChildren(...items);
  // The first results take a moment, in which the reader may have clicked elsewhere.
  found.hidden = !query || !field.parentNode.contains(document.activeElement);
  document.getElementById("found-count").textContent = query && summary;
}

async function search() {
  const query = field.value.trim();
  if (!index || !memberIndex) showFound(query, [notice(LOADING)], LOADING);
  const [items, summary] = await resultsFor(query).catch(() => [[notice(NOT_LOADED)], NOT_LOADED]);
  if (query === field.value.trim()) showFound(query, items, summary);
}

// Indexing blocks the page, so the sign appears before the first key. A failure is reported by the search.
const { placeholder } = field;
field.addEventListener("focus", async () => {
  if (!index) field.placeholder = LOADING;
  await loadIndex().catch(() => {});
  field.placeholder = placeholder;
});
field.addEventListener("input", search);
field.addEventListener("keydown", async event => {
  if (event.key !== "Enter") return;
  await search();
  found.querySelector("a")?.click();
});
field.parentNode.addEventListener("keydown", event => {
  if (event.key === "Escape") { field.value = ""; field.focus(); found.hidden = true; }
  const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const stops = [field, ...found.querySelectorAll("a")];
  if (!direction || !stops.includes(event.target)) return;
  event.preventDefault();
  found.hidden = !field.value.trim();
  stops[stops.indexOf(event.target) + direction]?.focus();
});
// The results would cover whatever has the focus next.
addEventListener("focusin", event => found.hidden = !(field.value.trim() && field.parentNode.contains(event.target)));
addEventListener("click", event => found.hidden = event.target !== field || !field.value.trim());
// WCAG rules out a shortcut of one character, which speech input triggers by accident.
addEventListener("keydown", event => {
  if (event.key === "k" && (event.ctrlKey || event.metaKey)) { event.preventDefault(); field.focus(); }
});
