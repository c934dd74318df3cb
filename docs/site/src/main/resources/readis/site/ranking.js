// Finds the sections that best match a query. lunr stems the words and scores them with BM25, so a section need not
// contain all of them, and rare words count most.
"use strict";

const SEPARATOR = /[^\p{L}\p{N}]+/u;
// lunr's own list of stop words includes commands, such as GET.
const STOP_WORDS = new Set(("a an and are at be by can do does for from happen happens how i in is it my of on or the to " +
  "what when where which why with work works").split(" "));
const LISTS_OF_LINKS = ["Exercises", "Further reading"];
const CHAPTER_BOOST = 2;
const PHRASE_BOOST = 2;

const wordsOf = text => text.toLowerCase().split(SEPARATOR).filter(Boolean);
const phraseOf = text => " " + wordsOf(text).join(" ") + " ";

// Porter's algorithm gives "expiri" for "expiry", but "expir" for "expire" and "expiration".
const stems = new Map();
function stem(word) {
  if (!stems.has(word)) stems.set(word, lunr.stemmer(new lunr.Token(word)).toString().replace(/(...)i$/, "$1"));
  return stems.get(word);
}

const termsOf = text => wordsOf(text).filter(word => !STOP_WORDS.has(word)).map(stem);

function passage(text, patterns) {
  const found = patterns.map(pattern => text.search(new RegExp("\\b" + pattern, "i"))).find(at => at >= 0) ?? 0;
  const at = Math.max(0, found - 60);
  return (at > 0 ? "… " : "") + text.slice(at, at + 160) + (text.length > at + 160 ? " …" : "");
}

// Takes the rows of members.js, and returns a function from a query to the classes and methods whose names end with it,
// or whose last name begins with it: whole names first, then classes before methods.
function memberSearcher(files) {
  const members = files.flatMap(([page, anchors]) => anchors.map(anchor => ({
    link: page + "#" + anchor, title: anchor.replace(/-\d+$/, "").replaceAll(",", ", "), isMethod: anchor.includes("("),
    passage: page.replace(/^source\/|\/src\/main\/.*|\/java\/.*/g, ""), name: "." + anchor.replace(/\(.*/, "").toLowerCase(),
  })));
  return query => {
    const wanted = "." + query.replace(/#|::/, ".").replace(/\(.*|\.java$/, "").toLowerCase();
    const matches = ({ name }) => name.includes(wanted) && !name.includes(".", name.lastIndexOf(wanted) + wanted.length);
    const rank = ({ isWholeName, isMethod }) => (isWholeName ? 0 : 2) + (isMethod ? 1 : 0);
    return wanted.length < 3 ? [] : members.filter(matches)
      .map(member => ({ ...member, isWholeName: member.name.endsWith(wanted) })).sort((a, b) => rank(a) - rank(b));
  };
}

// Only such a query puts the source before the book: RequestDecoder, Dict.put or rehash(), but not cluster or SET.
const looksLikeCode = query => /[a-z][A-Z]|[A-Z]\w*(\.|#|::)[A-Za-z]|\w\(/.test(query);

// Whether a section is the entry of the command that a query names. The headings of groups, such as "set", have small letters.
const namesCommand = (query, { link, heading }) => link.startsWith("commands.html#") && heading === query.toUpperCase();

// Takes the rows of search.js, and returns a function from a query to its best twenty sections.
function searcher(rows) {
  const sections = rows.map(([link, page, heading, text, isChapter]) =>
    ({ link, page, heading, text, isChapter, phrase: phraseOf(page + " " + heading + " " + text) }));
  const index = lunr(builder => {
    builder.pipeline.reset();
    builder.searchPipeline.reset();
    builder.b(0.2); // by default, a short section that only mentions a word beats a long one that explains it
    builder.field("page", { boost: 2 });
    builder.field("heading", { boost: 2 });
    builder.field("text");
    sections.forEach(({ page, heading, text, isChapter }, id) => builder.add(
      { id, page: termsOf(page), heading: termsOf(heading), text: termsOf(text) },
      { boost: isChapter && !LISTS_OF_LINKS.includes(heading) ? CHAPTER_BOOST : 1 }));
  });
  const vocabulary = [...stems.keys()];

  return query => {
    const terms = termsOf(query);
    // The last word may be unfinished.
    const last = wordsOf(query).at(-1);
    if (last && !STOP_WORDS.has(last) && !(stem(last) in index.invertedIndex)) {
      terms.push(...new Set(vocabulary.filter(word => word.startsWith(last)).map(stem)));
    }
    if (terms.length === 0) return [];
    const phrase = phraseOf(query);
    const ranked = index.query(clauses => clauses.term(terms))
      .map(({ ref, score }) => ({ ...sections[ref], score: score * (sections[ref].phrase.includes(phrase) ? PHRASE_BOOST : 1) }))
      .sort((a, b) => b.score - a.score);
    const command = sections.filter(section => namesCommand(query, section));
    return [...command, ...ranked.filter(section => !namesCommand(query, section))].slice(0, 20)
      .map(section => ({ ...section, passage: passage(section.text, [wordsOf(query).join("\\W+"), ...terms]) }));
  };
}
