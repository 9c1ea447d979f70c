// Completion and hover documentation for the editor.
import { make } from '../common/make.js';
import * as Dom from './dom.js';
import * as Symbols from './symbols.js';

const DESIGN_IMPORT = /^(use designs::\w+::)\{?\s*([^;}]*?),?\s*\}?;/m;

/** @param {RustSymbol} symbol */
const card = ({ signature, documentation }) =>
  make(
    'div',
    { className: 'cm-documentation' },
    make('code', {}, signature),
    documentation && make('p', {}, ...Dom.withCode(documentation)),
  );

/** The edit that imports one of the design's names, if it needs one. @param {string} source @param {string} name */
function importOf(source, name) {
  const match = DESIGN_IMPORT.exec(source);
  if (!match || new RegExp(`^use [^;]*(\\b${name}\\b|\\*)`, 'm').test(source)) return [];
  return [{ from: match.index, to: match.index + match[0].length, insert: `${match[1]}{${match[2]}, ${name}};` }];
}

/** @param {string} api The declarations of what the step can import. */
export function extensions(api) {
  const cm = dsr.codemirror;
  const importable = Symbols.declaredIn(api);

  /** @param {CodeMirrorState} state @param {number} from The start of a name. @param {number} to */
  function candidates(state, from, to) {
    if (/comment|string/i.test(cm.syntaxTree(state).resolveInner(to, -1).name)) return [];
    return Symbols.candidates([...importable, ...Symbols.declaredIn(state.doc.toString())], state.sliceDoc(0, from));
  }

  /** @param {CodeMirrorView} view @param {RustSymbol} symbol @param {number} from @param {number} to */
  function insert(view, symbol, from, to) {
    const { name, kind, owner, signature } = symbol;
    const isCall = (kind === 'function' || kind === 'method') && view.state.sliceDoc(to, to + 1) !== '(';
    const hasArguments = signature.includes(': ');
    const changes = view.state.changes([
      { from, to, insert: isCall && !hasArguments ? `${name}()` : name },
      !owner && importable.includes(symbol) ? importOf(view.state.doc.toString(), name) : [],
    ]);
    view.dispatch({ changes, selection: { anchor: changes.mapPos(to, 1) }, userEvent: 'input.complete' });
    // Unlike plain text, this closing bracket can be typed over.
    const brackets = isCall && hasArguments && cm.insertBracket(view.state, '(');
    if (brackets) view.dispatch(brackets);
  }

  const completion = cm.autocompletion({
    icons: false,
    override: [
      context => {
        const from = context.matchBefore(/\w+/)?.from ?? context.pos;
        const isWanted =
          context.matchBefore(/(?:(?<!\.)\.|::|\b[a-z_]\w)\w*/i) && !context.matchBefore(/\b(?:let|mut|fn|for) \w*/);
        if (!isWanted && !context.explicit) return null;
        const typed = context.state.sliceDoc(from, context.pos);
        const found = candidates(context.state, from, context.pos);
        const isImporting = /^use [^;]*(?![^])/m.test(context.state.sliceDoc(0, from));
        return {
          from,
          // Fuzzy or exact matches would make Enter accept a completion where a new line was meant.
          options: found
            .filter(({ name }) => name !== typed && name.toLowerCase().startsWith(typed.toLowerCase()))
            .filter(() => context.explicit || !found.some(({ name }) => name === typed))
            .map(symbol => ({
              label: symbol.name,
              detail: symbol.type,
              info: () => card(symbol),
              apply: isImporting ? symbol.name : (view, _completion, start, end) => insert(view, symbol, start, end),
            })),
        };
      },
    ],
  });

  const hover = cm.hoverTooltip(
    ({ state }, position) => {
      const word = state.wordAt(position);
      const name = word && state.sliceDoc(word.from, word.to);
      const symbol = word && candidates(state, word.from, word.to).findLast(each => each.name === name);
      return symbol ? { pos: word.from, end: word.to, above: true, create: () => ({ dom: card(symbol) }) } : null;
    },
    { hideOnChange: true },
  );

  return [completion, hover];
}
