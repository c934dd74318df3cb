// A guided path: the switch that folds the answers to exercises, and the moments and steps of its recorded example.
"use strict";
{
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];
  const folds = all(".methods details");
  const foldAll = document.getElementById("fold");
  const player = document.getElementById("player");
  const moments = all("option", player ?? document.head).map(option => option.value);
  const momentOf = link => link.hash.match(/^#moment-(\d+)$/)?.[1];

  // Step 0 is the whole moment, and `calls` has the reader's choice for each moment and method.
  // The state is saved because Back loads a page from the disk again.
  const state = { folded: [], moment: moments[0], step: 0, calls: {} };
  const withStorage = action => { try { action(sessionStorage); } catch { /* the browser forbids storage */ } };
  const save = () => withStorage(storage => storage.setItem(location.pathname, JSON.stringify(state)));
  withStorage(storage => Object.assign(state, JSON.parse(storage.getItem(location.pathname))));

  function noteFolds() {
    state.folded = folds.filter(fold => !fold.open).map(fold => fold.id);
    foldAll.checked = state.folded.length === folds.length;
    if (player) offerFolds();
    save();
  }

  if (foldAll) {
    foldAll.parentNode.hidden = false;
    folds.forEach(fold => fold.open = !state.folded.includes(fold.id));
    folds.forEach(fold => fold.addEventListener("toggle", noteFolds));
    foldAll.addEventListener("change", () => folds.forEach(fold => fold.open = !foldAll.checked));
  }

  const numberOf = step => Number(step.dataset.step);
  const stepsOf = (moment, root) =>
    all(`.values[data-moment="${moment}"] samp`, root).sort((a, b) => numberOf(a) - numberOf(b));
  const isUnfolded = step => !step.closest("details:not([open])");

  // A statement's values are in its last line.
  function linesOf(step) {
    const lines = [step.parentNode.parentNode];
    while (lines.length < step.parentNode.dataset.lines) lines.push(lines.at(-1).previousElementSibling);
    return lines;
  }

  const methods = all("[data-method]");
  const methodOf = step => step.closest("[data-method]");
  const callOf = step => Number(step.dataset.call);
  const captionOf = method => method?.querySelector(`.calls[data-moment="${state.moment}"]`);
  const stepsIn = method => stepsOf(state.moment, method);
  const foldedSteps = () => stepsOf(state.moment).filter(step => !isUnfolded(step));
  const isSoFar = step => state.step ? numberOf(step) <= state.step : step.classList.contains("summary");

  // An outcome waits for the statement's inner steps, unless they are all folded or the moment has no step left.
  function isUnfinished(step, steps) {
    const end = numberOf(step) + Number(step.dataset.inner);
    return state.step <= end && steps.slice(numberOf(step), end).some(isUnfolded)
      && steps.slice(state.step).some(isUnfolded);
  }

  // While stepping, it is the call that ran last, if there is one yet.
  function shownCall(method) {
    if (state.step) return stepsIn(method).filter(isSoFar).map(callOf).at(-1);
    return state.calls[state.moment + method.id] ?? Number(captionOf(method).dataset.opening);
  }

  // Returns the steps to show.
  function showCall(method) {
    const call = shownCall(method);
    all("span", captionOf(method)).forEach((text, index) => text.hidden = index !== call);
    return stepsIn(method).filter(step => callOf(step) === call && isSoFar(step));
  }

  // The listings above a method change their height with what they show.
  function showInPlace(method, moment, step) {
    const top = method.getBoundingClientRect().top;
    show(moment, step);
    scrollBy(0, method.getBoundingClientRect().top - top);
  }

  // The link disappears with its moment, so the caption that replaces it takes the focus.
  function followToMoment(event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const method = methodOf(event.currentTarget);
    showInPlace(method, momentOf(event.currentTarget), 0);
    Object.assign(captionOf(method), { tabIndex: -1 }).focus({ preventScroll: true });
  }

  // The first call follows the last.
  function moveCall(method, direction) {
    const count = all("span", captionOf(method)).length;
    const call = ((shownCall(method) ?? -direction) + direction + count) % count;
    state.calls[state.moment + method.id] = call;
    showInPlace(method, state.moment, state.step && numberOf(stepsIn(method).find(step => callOf(step) === call)));
  }

  function callButton(method, direction, textContent, word) {
    const ariaLabel = `${word} call of ${method.dataset.method}`;
    const onclick = () => moveCall(method, direction);
    return Object.assign(document.createElement("button"), { textContent, ariaLabel, onclick });
  }

  function offerFolds() {
    const count = foldedSteps().length;
    Object.assign(document.getElementById("open-folds"),
      { hidden: count === 0, textContent: `${count} steps are in folded methods: open them` });
  }

  function openFolds() {
    const folded = foldedSteps().map(methodOf);
    folded.forEach(fold => fold.open = true);
    player.querySelector("[data-move='1']").focus({ preventScroll: true });
    (all(".running").at(-1) ?? folded[0]).scrollIntoView({ block: state.step ? "center" : "start" });
  }

  function setClass(name, elements) {
    all(`main .${name}`).forEach(element => element.classList.remove(name));
    elements.forEach(element => element.classList.add(name));
  }

  function announce(current, count) {
    const status = player.querySelector("[role=status]");
    const node = captionOf(current && methodOf(current))?.querySelector("span:not([hidden]) em")?.textContent ?? "";
    status.textContent = current ? `#${state.step} of ${count} ${node}` : `${count} steps`;
    const textContent = current ? linesOf(current).reverse().map(line => line.innerText).join(" ") : "";
    status.append(Object.assign(document.createElement("span"), { className: "unseen", textContent }));
  }

  // The history's entry follows the reader, as does an address that names a moment, so that Back and Forward return here.
  function noteInHistory() {
    const address = momentOf(location) ? "#moment-" + state.moment : location.href;
    try { history.replaceState(state, "", address); } catch { /* Safari limits how often this is called */ }
  }

  function show(moment, step) {
    Object.assign(state, { moment, step });
    noteInHistory();
    const steps = stepsOf(moment);
    const current = steps[step - 1];
    const story = document.querySelector(`.moment[data-moment="${moment}"]`);
    const shown = [...stepsIn(story).filter(isSoFar), ...methods.filter(captionOf).flatMap(showCall)];
    all("[data-moment]").forEach(part => part.hidden = part.dataset.moment !== moment);
    all("[data-choose]").forEach(button => button.ariaPressed = button.dataset.choose === moment);
    player.querySelector("select").value = moment;
    document.getElementById("sentence").innerHTML = story.querySelector(".sentence").innerHTML;
    document.body.classList.toggle("in-steps", Boolean(current));
    setClass("idle", current ? [...methods, ...all("section.step")].filter(part => !captionOf(part)) : []);
    setClass("shown", shown);
    setClass("unfinished", current ? shown.filter(begun => isUnfinished(begun, steps)) : []);
    setClass("now", current ? [current] : []);
    setClass("ran", shown.flatMap(linesOf));
    setClass("running", current ? linesOf(current) : []);
    announce(current, steps.length);
    offerFolds();
    save();
  }

  function showAndScroll(moment, step) {
    show(moment, step);
    const target = all(".running").at(-1) ?? document.querySelector(".moment:not([hidden])");
    const free = innerHeight - player.offsetHeight;
    const { top } = target.getBoundingClientRect();
    const { bottom } = (document.querySelector(".now") ?? target).getBoundingClientRect();
    if (top > innerHeight * 0.15 && bottom < free * 0.9) return;
    if (step) scrollBy(0, Math.max(top - free * 0.4, bottom - free * 0.9));
    else target.scrollIntoView();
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

  function showAddressedMoment() {
    const moment = momentOf(location);
    if (history.state?.run === state.run) show(history.state.moment, history.state.step);
    else if (moments.includes(moment) && moment !== state.moment) showAndScroll(moment, 0);
    else noteInHistory();
  }

  if (player) {
    all("#player, #example .controls").forEach(controls => controls.hidden = false);
    all("[data-choose]").forEach(button => button.addEventListener("click", () => show(button.dataset.choose, 0)));
    all("[data-move]").forEach(button => button.addEventListener("click", () => move(Number(button.dataset.move))));
    player.querySelector("select").addEventListener("change", event => showAndScroll(event.target.value, 0));
    document.getElementById("whole-moment").addEventListener("click", () => show(state.moment, 0));
    document.getElementById("open-folds").addEventListener("click", openFolds);
    all(".absent a").forEach(link => link.addEventListener("click", followToMoment));
    all(".calls:has(span + span)").forEach(caption => caption.prepend(
      callButton(caption.parentNode, -1, "‹", "Previous"), callButton(caption.parentNode, 1, "›", "Next")));
    addEventListener("keydown", event => {
      const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
      const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
      const isTaken = event.defaultPrevented || event.target.matches("#search, [tabindex='0']:not(#sentence)");
      if (!direction || hasModifier || isTaken) return;
      event.preventDefault();
      move(direction);
    });
    // After an edit, the saved step means another statement, and a failure matters more than the saved moment.
    const isNewRun = state.run !== player.dataset.run;
    const newFailure = isNewRun && document.getElementById("failure");
    const opening = document.querySelector(".moment:not([hidden])").dataset.moment;
    if (isNewRun) Object.assign(state, { run: player.dataset.run, calls: {} });
    addEventListener("popstate", showAddressedMoment);
    showAddressedMoment();
    show(newFailure || !moments.includes(state.moment) ? opening : state.moment, isNewRun ? 0 : state.step);
    // The browser restores the scroll position of a reloaded page until it has loaded.
    if (newFailure) addEventListener("load", () => requestAnimationFrame(() => newFailure.scrollIntoView()));
  }
}
