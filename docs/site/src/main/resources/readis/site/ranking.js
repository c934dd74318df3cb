// Finds the sections that best match a query. lunr stems the words and scores them with BM25, so a section need not
// contain all of them, and rare words count most.
"use strict";

const SEPARATOR = /[^\p{L}\p{N}]+/u;
// lunr's own list of stop words includes commands, such as GET.
const STOP_WORDS = new Set(("a an and are at be by can do does for from happen happens how i in is it my of on or the to " +
  "what when where which why with work works").split(" "));
// Sections that use a concept without explaining it: quizzes, tasks and lists of links.
const PRACTICE = /^(Check your understanding|Predict|Your turn|Design problems|Break it|Exercises|Further reading)/;
const PRACTICE_PAGES = /^(exercises|stages)\//;
const PRACTICE_WEIGHT = 0.4;
const LISTING_WEIGHT = 0.1;
const CHAPTER_BOOST = 2;
// Factors for a section that has the query's words in a row, defines them, has them in its heading, or is in a chapter
// that the glossary names for them.
const PHRASE_BOOST = 2;
const DEFINITION_BOOST = 2;
const HEADING_BOOST = 1.5;
const TOPIC_BOOST = 2;

const wordsOf = text => text.toLowerCase().split(SEPARATOR).filter(Boolean);

// Porter's algorithm gives "expiri" for "expiry", but "expir" for "expire" and "expiration".
const stems = new Map();
function stem(word) {
  if (!stems.has(word)) stems.set(word, lunr.stemmer(new lunr.Token(word)).toString().replace(/(...)i$/, "$1"));
  return stems.get(word);
}

const termsOf = text => wordsOf(text).filter(word => !STOP_WORDS.has(word)).map(stem);
const phraseOf = text => " " + termsOf(text).join(" ") + " ";

function passage(text, patterns) {
  const found = patterns.map(pattern => text.search(new RegExp("\\b" + pattern, "i"))).find(at => at >= 0) ?? 0;
  const at = Math.max(0, found - 60);
  return (at > 0 ? "… " : "") + text.slice(at, at + 160) + (text.length > at + 160 ? " …" : "");
}

// Takes the rows of members.js, and returns a function from a query to the classes and members whose names end with it,
// or whose last name begins with it: whole names first, then classes before methods and constants.
function memberSearcher(files) {
  const members = files.flatMap(([page, anchors]) => anchors.map(anchor => ({
    link: page + "#" + anchor, title: anchor.replace(/-\d+$/, "").replaceAll(",", ", "), isMember: /\(|\.[A-Z\d_]+$/.test(anchor),
    passage: page.replace(/^source\/|\/src\/main\/.*|\/java\/.*/g, ""), name: "." + anchor.replace(/\(.*/, "").toLowerCase(),
  })));
  return query => {
    const wanted = "." + query.replace(/#|::/, ".").replace(/\(.*|\.java$/, "").toLowerCase();
    const matches = ({ name }) => name.includes(wanted) && !name.includes(".", name.lastIndexOf(wanted) + wanted.length);
    const rank = ({ isWholeName, isMember }) => (isWholeName ? 0 : 2) + (isMember ? 1 : 0);
    return wanted.length < 3 ? [] : members.filter(matches)
      .map(member => ({ ...member, isWholeName: member.name.endsWith(wanted) })).sort((a, b) => rank(a) - rank(b));
  };
}

// Only such a query puts the source before the book: RequestDecoder, Dict.put, ONE_IN or rehash(), but not cluster or SET.
const looksLikeCode = query => /[a-z][A-Z]|[A-Z]_[A-Z]|[A-Z]\w*(\.|#|::)[A-Za-z]|\w\(/.test(query);

// Whether a section is the entry of the command that a query names. The headings of groups, such as "set", have small letters.
const namesCommand = (query, { link, heading }) => link.startsWith("commands.html#") && heading === query.toUpperCase();

// 08-replication.html and 08-replication-sentinel.html belong to one chapter.
const chapterOf = link => link.match(/^\d+/)?.[0] ?? link;

function weightOf({ link, heading, isChapter }) {
  if (PRACTICE.test(heading) || PRACTICE_PAGES.test(link)) return PRACTICE_WEIGHT;
  return isChapter ? CHAPTER_BOOST : 1;
}

// Returns a function from a phrase to the glossary's entries for it. An entry also stands for a name with one more word, if
// none has the name itself: "incremental rehashing" for "rehashing", and "backlog" for "replication backlog".
function glossarySearcher(rows) {
  const entries = rows.map(([link, heading, text, chapters]) =>
    ({ link, page: "Glossary", heading, text, names: heading.split(",").map(phraseOf), chapters: chapters.map(chapterOf) }));
  const withoutFirstWord = phrase => phrase.replace(/^ \S+/, "");
  return phrase => [name => name === phrase, name => withoutFirstWord(name) === phrase, name => name === withoutFirstWord(phrase)]
    .map(matches => entries.filter(({ names }) => names.some(matches))).find(found => found.length > 0) ?? [];
}

// Takes the rows of search.js, and returns a function from a query to its best twenty sections.
function searcher(rows, glossary) {
  const sections = rows.map(([link, page, heading, text, listings, terms, isChapter]) => ({
    link, page, heading, text, listings, isChapter, defined: terms.map(phraseOf), title: phraseOf(heading || page),
    phrase: phraseOf(page + " " + heading + " " + text),
  }));
  const index = lunr(builder => {
    builder.pipeline.reset();
    builder.searchPipeline.reset();
    builder.b(0.2); // by default, a short section that only mentions a word beats a long one that explains it
    builder.field("page", { boost: 2 });
    builder.field("heading", { boost: 2 });
    builder.field("text");
    builder.field("listings", { boost: LISTING_WEIGHT });
    sections.forEach(({ page, heading, text, listings }, id) =>
      builder.add({ id, page: termsOf(page), heading: termsOf(heading), text: termsOf(text), listings: termsOf(listings) }));
  });
  const vocabulary = [...stems.keys()];
  const entriesFor = glossarySearcher(glossary);

  return query => {
    const terms = termsOf(query);
    // The last word may be unfinished.
    const last = wordsOf(query).at(-1);
    if (last && !STOP_WORDS.has(last) && !(stem(last) in index.invertedIndex)) {
      terms.push(...new Set(vocabulary.filter(word => word.startsWith(last)).map(stem)));
    }
    if (terms.length === 0) return [];
    const phrase = phraseOf(query);
    const entries = entriesFor(phrase);
    const names = [phrase, ...entries.flatMap(entry => entry.names.filter(name => name.includes(phrase) || phrase.includes(name)))];
    const defines = section => names.some(name => section.defined.includes(name));
    const isOnTopic = ({ link, isChapter }) => isChapter && entries.some(entry => entry.chapters.includes(chapterOf(link)));
    const boostOf = section => weightOf(section) * (section.phrase.includes(phrase) ? PHRASE_BOOST : 1)
      * (defines(section) ? DEFINITION_BOOST : 1) * (section.title.includes(phrase) ? HEADING_BOOST : 1)
      * (isOnTopic(section) ? TOPIC_BOOST : 1);
    const ranked = index.query(clauses => clauses.term(terms))
      .map(({ ref, score }) => ({ ...sections[ref], score: score * boostOf(sections[ref]) }))
      .filter(section => !namesCommand(query, section)).sort((a, b) => b.score - a.score);
    // The glossary's short definition follows the best section if that explains the term, and otherwise precedes it.
    const explains = section => section && isOnTopic(section) && (defines(section) || section.title === phrase);
    ranked.splice(explains(ranked[0]) ? 1 : 0, 0, ...entries);
    // In small letters, "failover" is the concept, and the command follows its explanation.
    const isConcept = query === query.toLowerCase() && entries.some(entry => entry.heading.split(", ").includes(query));
    ranked.splice(isConcept ? 1 : 0, 0, ...sections.filter(section => namesCommand(query, section)));
    return ranked.slice(0, 20)
      .map(section => ({ ...section, passage: passage(section.text, [wordsOf(query).join("\\W+"), ...terms]) }));
  };
}
