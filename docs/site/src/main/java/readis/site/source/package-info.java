/// The source browser: the modules' files as pages in which each name is a link, and each guided path as one page.
/// [SourceBrowser][readis.site.source.SourceBrowser] is its entry point.
///
/// **Reading the source.** `SourceTree` chooses the files, and a `Compilation` lets javac resolve their names.
/// `Declarations`, `References`, `Implementations` and `CommandRows` each scan its trees for one kind of fact, and a
/// `SourceIndex` keeps what they find.
///
/// **Reading the book.** No list is kept for the browser. `Laws` reads the index of laws, `BookLinks` the source map, the
/// command reference and the chapters' `Snippets`, `GuidedPath` a README's steps, and `ExerciseMethods` the exercises'
/// manifests.
///
/// **Writing pages.** A `CodeListing` shows lines, with the links and `Notes` that `LinkedCode` puts into it. `UsesPage`
/// and `FileLists` write the lists, `MemberSearch` the search's index, and `Hrefs` the links between them all.
///
/// **Guided paths.** `PathPage` shows a path, with its `PathStep`s and `PathFields`. Its example is a `Story`, which
/// [readis.site.recording] runs and `RecordedRun` puts into the listings.
package readis.site.source;
