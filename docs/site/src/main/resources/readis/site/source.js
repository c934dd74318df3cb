// Numbers the lines of the source.
"use strict";

// The links of the numbers are made here, because in the HTML they would be larger than the code. They take no Tab stop.
document.querySelectorAll("pre.numbered").forEach(listing => {
  const { file = "" } = listing.dataset;
  listing.querySelectorAll("code > span").forEach((line, count) => {
    const number = line.dataset.line ?? count + 1;
    // The rest of a wrapped line is indented further than the line.
    line.style.setProperty("--indent", `${line.textContent.match(/^ */)[0].length}ch`);
    const link = Object.assign(document.createElement("a"), { className: "number", href: `${file}#L${number}`, tabIndex: -1 });
    link.dataset.number = number;
    link.ariaHidden = "true";
    line.prepend(link);
  });
});
