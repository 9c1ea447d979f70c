// Separates the two versions of each formula that KaTeX renders: HTML for the PDF, and MathML for the EPUB.
import { all, element, one, unwrap } from './dom.js';

/** Whether a line may break before this node: at `\quad`, or where words follow a comma. @param {Element} node */
const startsClause = node =>
  node.matches('mspace[width="1em"], mspace[width="2em"]') ||
  (node.matches('mo[separator] + mtext') && /^\s\p{L}/u.test(node.textContent));

/** E-readers do not break lines in MathML, so each clause of a displayed formula becomes an inline formula. @param {Element} math */
function splitIntoClauses(math) {
  /** @type {Element[][]} */
  const clauses = [[]];
  for (const node of one(math, 'mrow').children) {
    if (startsClause(node)) clauses.push([]);
    if (!(startsClause(node) && node.matches('mspace'))) clauses.at(-1)?.push(node);
  }
  return clauses.map((nodes, index) => {
    const [clause, row] = ['math', 'mrow'].map(tag => document.createElementNS(math.namespaceURI, tag));
    clause.setAttribute('displaystyle', 'true');
    if (!index) clause.setAttribute('alttext', math.getAttribute('alttext') ?? '');
    row.append(...nodes);
    clause.append(row);
    return element('span', 'clause', clause);
  });
}

/** Replaces each formula with a `<!--formula N-->` placeholder. @param {HTMLElement} main */
export function extractFormulas(main) {
  return all(main, '.katex').map((formula, index) => {
    const math = one(formula, 'math');
    math.setAttribute('alttext', one(math, 'annotation').textContent);
    one(math, 'annotation').remove();
    unwrap(one(math, 'semantics'));
    one(formula, '.katex-mathml').remove();
    formula.replaceWith(new Comment(`formula ${index}`));
    const parts = math.matches('[display=block]:has(> mrow:only-child)') ? splitIntoClauses(math) : [math];
    return {
      html: formula.outerHTML,
      mathml: parts.map(part => new XMLSerializer().serializeToString(part)).join(' '),
    };
  });
}
