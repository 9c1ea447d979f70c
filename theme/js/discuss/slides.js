// Turns a debate into projector slides, for the Discuss page and for `cargo room`.

/** Each phase, its title, the part of the debate that it shows, and what the class does. */
const PHASES = [
  ['vote', 'Vote', '.debate-situation', 'Vote on your own.'],
  ['argue', 'Argue from opposite sides', '.debate-situation', 'At each table, one pair takes each side.'],
  ['minority', 'Hear the minority', '', 'If you were outvoted, what is everyone else missing?'],
  ['cases', 'The case for each side', '.debate-case', ''],
  ['model', 'The evidence', '.debate-model', ''],
  ['revote', 'Vote again', '', 'Vote for what you now believe.'],
  ['result', 'How the class moved', '', 'Who changed sides, and which argument did it?'],
  ['outcome', 'The outcome', '.debate-outcome', ''],
];

/** @param {string} tag @param {string} className @param {string} textContent */
const element = (tag, className, textContent = '') =>
  Object.assign(document.createElement(tag), { className, textContent });

/** @param {Element} debate */
export function of(debate) {
  const question = debate.querySelector('.vote .asked')?.textContent ?? '';
  const sides = [...debate.querySelectorAll(':scope > .vote li')].map(item => item.textContent);
  const slides = PHASES.map(([phase, title, part, instruction], index) => {
    const number = `Debate · ${index + 1} of ${PHASES.length}`;
    const section = element('section', 'prompt');
    section.append(element('p', 'prompt-number', number), element('h2', '', title));
    if (part) section.append(...[...debate.querySelectorAll(`${part} > *`)].map(block => block.cloneNode(true)));
    if (instruction) {
      section.append(
        element('p', 'asked', question),
        element('p', 'slide-instruction', `“${sides[0]}” or “${sides[1]}”? ${instruction}`),
      );
    }
    for (const citation of section.querySelectorAll('.cites')) {
      const before = citation.previousSibling;
      if (before instanceof Text) before.data = before.data.trimEnd();
      citation.remove();
    }
    return { phase, number, title, section };
  });
  return { sides, slides };
}
