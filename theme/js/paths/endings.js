// What each longer path leaves the reader with. Only the front page imports this, because the lessons are spoilers.

/**
 * `givesAway` lists the designs that the lessons come from, and `next` lists pages in order of preference.
 * @type {Record<string, {givesAway: string[], lessons: [string, string][], next: string[], why: string}>}
 */
export const ENDINGS = {
  'on-call': {
    givesAway: ['04', '06', '08', '15'],
    lessons: [
      [
        'Recovery needs headroom.',
        'A backlog drains only as fast as your spare capacity allows, so limit retries and drop expired work.',
      ],
      ['Electing a new primary doesn’t stop the old one.', 'Make sure that it has stopped writing before you promote.'],
      ['A data change is a release.', 'Roll it out in stages, and check that each stage actually reads it.'],
    ],
    next: ['drills/03', 'drills/07'],
    why: 'Take another incident, without being told its topic.',
  },
  interview: {
    givesAway: ['01', '07', '17'],
    lessons: [
      ['Size for the resource that runs out first.', 'Check space, IOPS and memory, with one machine down.'],
      [
        'Overlapping quorums don’t settle conflicts.',
        'Say how concurrent writes are merged, and what the merge loses.',
      ],
      ['Start with the requirement.', 'Choose a design for it, then name the number that would reverse your choice.'],
    ],
    next: ['drills/04', 'drills/06'],
    why: 'Review another proposal, and say your reasoning aloud.',
  },
  teaching: {
    givesAway: [],
    lessons: [
      ['Predictions come before results.', 'Have everyone commit an interval before you show a number.'],
      ['Vote, argue, then vote again.', 'Ask whoever changed sides which argument did it.'],
      ['Try the venue’s network beforehand.', 'Bring the printed worksheets in case it fails.'],
    ],
    next: ['designs/04-retry-storm/index'],
    why: 'Work through one design as your class will.',
  },
};
