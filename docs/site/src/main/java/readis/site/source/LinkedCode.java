package readis.site.source;

import java.util.List;
import readis.site.Terms;

/// Puts the links and notes of a file into its listings.
record LinkedCode(SourceIndex index, Laws laws, Notes notes, Terms terms) {

    /// The whole file, where each declared name leads to its uses.
    String whole(SourceFile file, Hrefs hrefs) {
        Tooltips tooltips = new Tooltips(file, terms);
        CodeListing listing = listing(file, tooltips, hrefs);
        for (Member member : index.members(file)) {
            listing.declare(member, UsesPage.exists(file, index) ? hrefs.toUses(member) : hrefs.to(member));
            notes.addTo(listing, member, hrefs);
        }
        return tooltips.list() + listing.whole();
    }

    /// A listing without notes, where each declared name leads to its place in the file.
    CodeListing forExcerpt(SourceFile file, Hrefs hrefs) {
        CodeListing listing = listing(file, new Tooltips(file, terms), hrefs);
        for (Member member : index.members(file)) {
            listing.link(member.nameStart(), member.nameStart() + member.simpleName().length(), hrefs.inItsFile(member));
        }
        return listing;
    }

    /// The list of the nonstandard names in these members of a file.
    String termsIn(SourceFile file, List<Member> members) {
        return new Tooltips(file, terms).list(offset -> members.stream()
                .anyMatch(member -> file.startOf(member.firstLine()) <= offset && offset < member.end()));
    }

    private CodeListing listing(SourceFile file, Tooltips tooltips, Hrefs hrefs) {
        CodeListing listing = new CodeListing(file, tooltips);
        index.references(file).forEach(name -> listing.link(name.start(), name.end(), hrefs.to(name.target())));
        laws.linkIn(file, listing, hrefs);
        return listing;
    }
}
