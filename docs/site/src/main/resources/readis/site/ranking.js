// Finds the sections that best match a query. lunr stems the words and scores them with BM25, so a section need not
// contain all of them, and rare words count most.
"use strict";

const SEPARATOR = /[^\p{L}\p{N}]+/u;
// lunr's own list of stop words includes commands, such as GET.
const STOP_WORDS = new Set(("a an and are at be by can do does for from happen happens how i in is it my of on or the to " +
  "what when where which why with work works").split(" "));
// Sections that use a concept without explaining it: quizzes, tasks and lists of links.
const PRACTICE = /^(Check your understanding|Predict|Your turn|Task |Design problems|Break it|Exercises|Further reading)/;
const PRACTICE_PAGES = /^(exercises|stages|codecrafters|syllabuses|weeks)\b/;
// A chapter's closing sections, which assume that its concepts are known.
const REVIEW = /^(Walk through the code|The laws|How Redis does it|Design note|In other systems)/;
const PRACTICE_WEIGHT = 0.3;
// The entry of a command that the query does not name.
const COMMAND_WEIGHT = 0.5;
const LISTING_WEIGHT = 0.1;
const CHAPTER_BOOST = 2;
// Factors for a section that has the query's words in a row, defines them, has them in its heading, is the first of its
// chapter to use them, or is in a chapter that the glossary names for them.
const PHRASE_BOOST = 2;
const DEFINITION_BOOST = 2;
const HEADING_BOOST = 1.5;
const FIRST_USE_BOOST = 1.5;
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
  if (link.startsWith("commands.html#")) return COMMAND_WEIGHT;
  return isChapter && !REVIEW.test(heading) ? CHAPTER_BOOST : 1;
}

// Besides italics, prose defines a term as in "called RESP", "a list (ACL)", "RESP, the protocol" or "A lease is a right".
const DEFINITIONS = [
  /\bcalled ([\w/ -]+)/g, /\(([A-Z]+)\)/g, /(?:^|\. )([A-Z]+), (?:an?|the) /g, /(?:^|\. )((?:[\w/-]+ ){1,3})is an? /g,
];
const definedIn = text => DEFINITIONS.flatMap(pattern => [...text.matchAll(pattern)].map(match => match[1]));

// Returns a function from a phrase to the glossary's entries for it. If no name is the phrase, a name also matches without
// its first word ("rehashing"), or after a word of its definition ("SCAN cursor", but not "hash function").
function glossarySearcher(rows) {
  const entries = rows.map(([link, heading, text, chapters]) =>
    ({ link, page: "Glossary", heading, text, names: heading.split(",").map(phraseOf), chapters: chapters.map(chapterOf) }));
  const withoutFirstWord = phrase => phrase.replace(/^ \S+/, "");
  const rules = [
    ({ names }, phrase) => names.includes(phrase),
    ({ names }, phrase) => names.map(withoutFirstWord).includes(phrase),
    ({ names, text }, phrase) => names.includes(withoutFirstWord(phrase)) && termsOf(text).includes(phrase.split(" ")[1]),
  ];
  return phrase => rules.map(rule => entries.filter(entry => rule(entry, phrase))).find(found => found.length > 0) ?? [];
}

// Sorts the sections that match `phrase`, and adds its glossary entries, so that an explanation comes first.
function explanationFirst(matches, phrase, entries) {
  const isVariant = name => name.includes(phrase) || phrase.includes(name);
  const names = [phrase, ...entries.flatMap(entry => entry.names).filter(isVariant)];
  const hasPhrase = section => section.phrase.includes(phrase);
  const defines = section => names.some(name => section.defined.includes(name));
  const teaches = section => weightOf(section) === CHAPTER_BOOST;
  const isOnTopic = ({ link, isChapter }) => isChapter && entries.some(entry => entry.chapters.includes(chapterOf(link)));
  // A chapter's opening mentions what earlier chapters have explained.
  const uses = matches.filter(section => teaches(section) && section.heading && hasPhrase(section))
    .sort((a, b) => a.id - b.id);
  const isFirstUse = section => section === uses.find(({ page }) => page === section.page);
  const factors = [
    [hasPhrase, PHRASE_BOOST], [defines, DEFINITION_BOOST], [section => section.title.includes(phrase), HEADING_BOOST],
    [isFirstUse, FIRST_USE_BOOST], [isOnTopic, TOPIC_BOOST],
  ];
  const scoreOf = section => factors.filter(([applies]) => applies(section))
    .reduce((score, [, factor]) => score * factor, section.score * weightOf(section));
  const ranked = matches.map(section => ({ ...section, score: scoreOf(section) })).sort((a, b) => b.score - a.score);

  const opensItsChapter = section => !section.heading && section.title.includes(phrase);
  const mayExplain = section => entries.length === 0 || isOnTopic(section);
  const isNamedAfterIt = section => mayExplain(section) && section.title === phrase;
  const definesIt = section => mayExplain(section) && defines(section);
  // The book may not have the words in a row: "distributed lock" leads to the heading "A lock" on the best page.
  const namesItsKind = ({ page, title }) => !hasPhrase(ranked[0]) && page === ranked[0].page && phrase.endsWith(title);
  const best = [opensItsChapter, isNamedAfterIt, definesIt, namesItsKind]
    .flatMap(rule => ranked.filter(teaches).filter(rule)).slice(0, 1);
  return [...best, ...entries, ...ranked.filter(section => !best.includes(section))];
}

// Takes the rows of search.js, and returns a function from a query to its best twenty sections.
function searcher(rows, glossary) {
  // A page's opening has the page's whole title, and no heading.
  const sections = rows.map(([link, page, title, text, listings, terms, isChapter], id) => ({
    id, link, page, heading: link.includes("#") ? title : "", text, listings, isChapter,
    defined: [...terms, ...definedIn(text)].map(phraseOf), title: phraseOf(title.replace(/^[\d.]+ · /, "")),
    phrase: phraseOf(page + " " + title + " " + text),
  }));
  const index = lunr(builder => {
    builder.pipeline.reset();
    builder.searchPipeline.reset();
    builder.b(0.2); // by default, a short section that only mentions a word beats a long one that explains it
    builder.field("page", { boost: 2 });
    builder.field("heading", { boost: 2 });
    builder.field("text");
    builder.field("listings", { boost: LISTING_WEIGHT });
    sections.forEach(({ id, page, heading, text, listings }) =>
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
    // A section counts once for each of the query's words that it has.
    const matches = index.query(clauses => clauses.term(terms)).map(({ ref, score, matchData }) =>
      ({ ...sections[ref], score: score * Object.keys(matchData.metadata).length }));
    const ranked = explanationFirst(matches.filter(section => !namesCommand(query, section)), phrase, entries);
    // In small letters, "failover" is the concept, and the command follows its explanation.
    const isConcept = query === query.toLowerCase() && entries.some(entry => entry.heading.split(", ").includes(query));
    ranked.splice(isConcept ? 1 : 0, 0, ...sections.filter(section => namesCommand(query, section)));
    return ranked.slice(0, 20)
      .map(section => ({ ...section, passage: passage(section.text, [wordsOf(query).join("\\W+"), ...terms]) }));
  };
}
