// Whether the open page is a stop in its design's short version. See "Short versions" in docs/page-markup.md.

const { dataset } = document.documentElement;
const tabs = /** @type {HTMLElement | null} */ (document.querySelector('.tabs[data-short-question]'));

/** The value of `?short` that selects a lab's goal or a race. */
export const NO_CODE = 'no-code';

/** The short version of the design that this page belongs to, if it has one. */
export const shortVersion = tabs && {
  number: /^designs\/(\d\d)/.exec(dataset.page ?? '')?.[1] ?? '',
  question: tabs.dataset.shortQuestion ?? '',
  step: tabs.dataset.shortStep ?? '',
  withoutCode: tabs.dataset.shortWithoutCode ?? '',
};

/** The same, but only if the address asks for it. */
export const shortView = dataset.short === undefined ? null : shortVersion;

export const isWithoutCode = dataset.short === NO_CODE;

// Otherwise the styles would hide parts of a page that has no short version.
if (!shortView) delete dataset.short;
