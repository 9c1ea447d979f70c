// Switches the Predict page between one question at a time and the class view, which shows results only on request.
//
// The results are JSON in `.worksheet-results`, which counts as a spoiler section. Readers without JavaScript find them
// in the debrief.
import * as Records from '../answers/records.js';
import { button } from '../common/make.js';
import { isWithoutCode, shortView } from '../short-version/view.js';
import { spoilers } from '../worksheets/gates.js';
import { WorksheetGuide } from './guide.js';
import { foldOptionalFields } from './verdict.js';

function setUp() {
  const worksheet = /** @type {WorksheetElement} */ (document.querySelector('design-worksheet'));
  const results = document.querySelector('.worksheet-results');
  // The printed book has worksheets, but no results.
  if (!results) return;
  if (shortView && isWithoutCode) {
    // This stop has only the lab's goal, and the page's usual heading would suggest that the reader hadn't moved on.
    const heading = document.querySelector('main h1 a');
    heading?.replaceChildren(heading.textContent.replace(/^Predict/, 'Fix'));
    return;
  }

  if (!worksheet.data.assessed) foldOptionalFields(worksheet);
  const guide = new WorksheetGuide(worksheet, JSON.parse(results.textContent));
  const definitions = document.querySelector('.worksheet-definitions')?.closest('details');
  const toggle = button('', switchView, 'link view-toggle');
  const request = button('Show my results', showResults, 'btn show-results');
  let wasFinishedInGuide = false;

  function update() {
    toggle.textContent = guide.isOpen ? 'Show all the questions' : 'Take one question at a time';
    request.hidden = guide.isOpen || !worksheet.sheet.committed;
    wasFinishedInGuide ||= guide.isOpen && Boolean(worksheet.sheet.committed);
    // In a class, only the button that says so reveals the results. A reader who has had them keeps the way back.
    toggle.hidden = !request.hidden && !wasFinishedInGuide;
  }

  /** @param {boolean} isGuided */
  function setView(isGuided, review = false) {
    if (isGuided) guide.open({ review });
    else guide.close();
    if (definitions) definitions.open = !isGuided;
    update();
  }

  function switchView() {
    // Looking over a finished worksheet says nothing about how the reader wants to do the next one.
    if (!worksheet.sheet.committed) spoilers.setView(guide.isOpen ? 'class' : 'guided');
    setView(!guide.isOpen);
    if (guide.isOpen) return guide.go();
    worksheet.scrollIntoView();
    worksheet.form.querySelector('input')?.focus({ preventScroll: true });
  }

  function showResults() {
    setView(true, !Records.wasSolved(`${worksheet.number}/predict`));
    guide.go();
  }

  function followLink() {
    const target = document.getElementById(location.hash.slice(1));
    if (location.hash === '#results' && worksheet.sheet.committed) {
      setView(true);
      guide.go();
    } else if (guide.isOpen && target?.dataset.question) guide.go(target.dataset.question);
    else if (definitions?.contains(target)) definitions.open = true;
    else if (target === worksheet) (guide.isOpen ? worksheet : (definitions ?? worksheet)).scrollIntoView();
  }

  worksheet.querySelector('.sheet-actions button')?.after(request);
  worksheet.querySelector('.sheet-actions')?.append(toggle);
  worksheet.addEventListener('dsr:sheet', update);
  addEventListener('hashchange', followLink);
  // The front page links to missed questions, whose results only the guide shows.
  const isRevisit = location.hash.startsWith('#question-') && Records.hasSeenResults(worksheet.number);
  setView(isRevisit || Boolean(shortView) || !spoilers.isClassView());
  followLink();
}

setUp();
