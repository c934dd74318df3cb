// A guided path: the switch for the folded methods, and the moments and steps of its recorded example.
"use strict";
{
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const folds = all(".methods details");
  const unfold = document.getElementById("unfold");
  const player = document.getElementById("player");
  const moments = all("option", player ?? document.head).map(option => option.value);

  // Step 0 is the whole moment. The state is saved because Back loads a page from the disk again.
  const state = { open: [], moment: moments[0], step: 0 };
  const withStorage = action => { try { action(sessionStorage); } catch { /* the browser forbids storage */ } };
  const save = () => withStorage(storage => storage.setItem(location.pathname, JSON.stringify(state)));
  withStorage(storage => Object.assign(state, JSON.parse(storage.getItem(location.pathname))));

  function noteFolds() {
    state.open = folds.filter(fold => fold.open).map(fold => fold.id);
    unfold.checked = state.open.length === folds.length;
    save();
  }

  if (unfold) {
    unfold.parentNode.hidden = false;
    folds.forEach(fold => fold.open = state.open.includes(fold.id));
    folds.forEach(fold => fold.addEventListener("toggle", noteFolds));
    unfold.addEventListener("change", () => folds.forEach(fold => fold.open = unfold.checked));
  }

  const numberOf = step => Number(step.dataset.step);
  const stepsOf = moment => all(`.values[data-moment="${moment}"] samp`).sort((a, b) => numberOf(a) - numberOf(b));
  const isUnfolded = step => !step.closest("details:not([open])");

  // A statement's values are in its last line.
  function linesOf(step) {
    const lines = [step.parentNode.parentNode];
    while (lines.length < step.parentNode.dataset.lines) lines.push(lines.at(-1).previousElementSibling);
    return lines;
  }

  // Of each method its latest call, and of each statement its latest execution.
  function latest(steps) {
    let kept = [];
    for (const step of steps) {
      const replaced = step.classList.contains("entry") ? step.closest("pre") : step.parentNode;
      kept = [...kept.filter(earlier => !replaced.contains(earlier)), step];
    }
    return kept;
  }

  function setClass(name, elements) {
    all(`main .${name}`).forEach(element => element.classList.remove(name));
    elements.forEach(element => element.classList.add(name));
  }

  function announce(current, count) {
    const status = player.querySelector("[role=status]");
    const node = current?.querySelector("em")?.textContent ?? "";
    status.textContent = current ? `#${state.step} of ${count} ${node}` : `${count} steps`;
    const textContent = current ? linesOf(current).reverse().map(line => line.innerText).join(" ") : "";
    status.append(Object.assign(document.createElement("span"), { className: "unseen", textContent }));
  }

  function show(moment, step) {
    Object.assign(state, { moment, step });
    const steps = stepsOf(moment);
    const current = steps[step - 1];
    const shown = current ? latest(steps.slice(0, step)) : steps;
    all("[data-moment]").forEach(part => part.hidden = part.dataset.moment !== moment);
    all("[data-choose]").forEach(button => button.ariaPressed = button.dataset.choose === moment);
    player.querySelector("select").value = moment;
    document.body.classList.toggle("stepping", Boolean(current));
    setClass("latest", current ? shown : []);
    setClass("ran", shown.flatMap(linesOf));
    setClass("running", current ? linesOf(current) : []);
    announce(current, steps.length);
    save();
  }

  function showAndScroll(moment, step) {
    show(moment, step);
    const target = all(".running").at(-1) ?? document.querySelector(".moment:not([hidden])");
    const { top, bottom } = target.getBoundingClientRect();
    if (top < innerHeight * 0.15 || bottom > innerHeight * 0.75) target.scrollIntoView({ block: step ? "center" : "start" });
  }

  // Passes over the steps in folded methods, and continues into the neighbouring moment.
  function move(direction) {
    const places = moments.flatMap(moment => [{ moment, step: 0, isVisible: true },
      ...stepsOf(moment).map(step => ({ moment, step: numberOf(step), isVisible: isUnfolded(step) }))]);
    if (direction < 0) places.reverse();
    const here = places.findIndex(place => place.moment === state.moment && place.step === state.step);
    const next = places.slice(here + 1).find(place => place.isVisible);
    if (next) showAndScroll(next.moment, next.step);
  }

  if (player) {
    all("#player, #example .controls").forEach(controls => controls.hidden = false);
    all("[data-choose]").forEach(button => button.addEventListener("click", () => show(button.dataset.choose, 0)));
    all("[data-move]").forEach(button => button.addEventListener("click", () => move(Number(button.dataset.move))));
    player.querySelector("select").addEventListener("change", event => showAndScroll(event.target.value, 0));
    document.getElementById("whole-moment").addEventListener("click", () => show(state.moment, 0));
    addEventListener("keydown", event => {
      const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
      if (!direction || hasModifier || event.target.matches("#search, select, [tabindex='0']")) return;
      event.preventDefault();
      move(direction);
    });
    // After an edit, the saved step means another statement, and a failure matters more than the saved moment.
    const isNewRun = state.run !== player.dataset.run;
    const newFailure = isNewRun && document.getElementById("failure");
    const opening = document.querySelector(".moment:not([hidden])").dataset.moment;
    state.run = player.dataset.run;
    show(newFailure || !moments.includes(state.moment) ? opening : state.moment, isNewRun ? 0 : state.step);
    // The browser restores the scroll position of a reloaded page until it has loaded.
    if (newFailure) addEventListener("load", () => requestAnimationFrame(() => newFailure.scrollIntoView()));
  }
}
