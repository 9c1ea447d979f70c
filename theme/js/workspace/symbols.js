// Finds what a name in the editor refers to. It reads declarations line by line, as rustfmt lays them out, so that it
// also works on half-written code.

/** @type {[RustSymbol['kind'], RegExp][]} */
const DECLARATIONS = [
  ['type', /^(?:struct|enum|trait|type) (\w+)/],
  ['method', /^(?:const )?fn (\w+)\(\s*&?(?:mut )?self\b.*?(?:-> (.+))?$/],
  ['function', /^(?:const )?fn (\w+).*?(?:-> (.+))?$/],
  ['constant', /^const (\w+): ([^=]+)/],
];
/** @type {Record<string, typeof DECLARATIONS>} */
const MEMBERS = { struct: [['field', /^(\w+): (.+)/]], enum: [['variant', /^([A-Z]\w*)/]] };
const BLOCK = /^(?:pub(?:\(\w+\))? )?(struct|enum|trait|impl) (?:\w+ for )?(\w+).*\{\s*$/;
/** A path such as `request.first`, `secs(3)` or `servers[i]`. */
const PATH = String.raw`\w+(?:\([^()]*\)|\[[^[\]]*\]|\s*\.\w+|::\w+)*`;
const MAX_PATH_LENGTH = 200;

/** @param {string} source @returns {RustSymbol[]} */
export function declaredIn(source) {
  const symbols = [];
  let [block, owner, comment] = ['', '', ''];
  for (const line of source.split('\n')) {
    const signature = line
      .trim()
      .replace(/^pub(?:\(\w+\))? |\s*\/\/.*/g, '')
      .replace(/\s*[,;{]$/, '');
    if (line.trim().startsWith('///')) comment += `${line.trim().slice(4)}\n`;
    if (!signature || signature.startsWith('#[')) continue;
    const [kind, pattern] = (MEMBERS[block] ?? DECLARATIONS).find(([, each]) => each.test(signature)) ?? [];
    if (kind && pattern) {
      const [, name, type = ''] = pattern.exec(signature) ?? [];
      const documentation = comment
        .split('```')[0]
        .replace(/\[(`[^`]+`)\](?:\(.*?\))?/g, '$1')
        .trim();
      symbols.push({ name, kind, owner, type: type.trim().replace(/^Self$/, owner), signature, documentation });
    }
    comment = '';
    if (/^\S/.test(line)) [, block = '', owner = ''] = BLOCK.exec(line) ?? [];
  }
  return symbols;
}

/** `Worker` for `&mut Worker`, `sim::Worker` or `Worker<'a>`. @param {string} type */
const baseName = type => type.replace(/^&(?:'\w+ )?(?:mut )?|\w+::|<.*/g, '').trim();
/** @param {string} type */
const elementType = type => /(?:\[|Vec<)(\w+)/.exec(type)?.[1] ?? '';

/** Empty if the type is unknown. @param {string} path @param {RustSymbol[]} symbols */
function typeOf(path, symbols) {
  let type = '';
  for (const part of path.replace(/\([^()]*\)/g, '').match(/\[[^\]]*\]|\w+/g) ?? []) {
    const owner = baseName(type);
    const symbol = symbols.findLast(each => each.name === part && each.owner === owner);
    if (part.startsWith('[')) type = elementType(type);
    else type = symbol?.kind === 'type' ? part : (symbol?.type ?? '');
    if (!type) break;
  }
  return type;
}

/** Adds the variables of the function in which `before` ends. @param {RustSymbol[]} declared @param {string} before */
function withVariables(declared, before) {
  const symbols = [...declared];
  /** @param {string} name @param {string} type */
  const add = (name, type) =>
    symbols.push({
      name,
      kind: 'variable',
      owner: '',
      type,
      signature: type ? `${name}: ${type}` : name,
      documentation: '',
    });
  const code = before.replace(/\/\/.*/g, '');
  const body = code.slice(code.lastIndexOf('fn '));
  const [signature] = body.split('{');
  if (/\bself\b/.test(signature)) add('self', [...code.matchAll(/^impl (?:\w+ for )?(\w+)/gm)].at(-1)?.[1] ?? '');
  for (const [, name, type] of signature.matchAll(/(\w+): ([^,)]+)/g)) add(name, type);
  const binding = String.raw`\b(let|for) (?:mut )?(\w+)(?:: ([^=;]+?))? (?:=|in) (?:&?(${PATH})(?=;| \{))?`;
  for (const [, keyword, name, written, value = ''] of body.matchAll(new RegExp(binding, 'g'))) {
    const type = written ?? typeOf(value, symbols);
    add(name, keyword === 'for' ? elementType(type) : type);
  }
  return symbols;
}

/** What a name could refer to if it follows `before`. @param {RustSymbol[]} declared @param {string} before */
export function candidates(declared, before) {
  const symbols = withVariables(declared, before);
  const [, path, separator] = new RegExp(`(${PATH})?\\s*(\\.+|::)$`).exec(before.slice(-MAX_PATH_LENGTH)) ?? [];
  /** @param {RustSymbol} symbol */
  const followsDot = ({ kind }) => kind === 'field' || kind === 'method';
  if (separator === '::') return symbols.filter(symbol => symbol.owner === path && !followsDot(symbol));
  if (separator === '.') {
    if (/^\d/.test(path ?? '')) return [];
    const owner = baseName(typeOf(path ?? '', symbols));
    return symbols.filter(symbol => followsDot(symbol) && (!owner || symbol.owner === owner));
  }
  // In a struct literal, a name at the start of an entry is a field.
  const literal = /(?<!-> |struct |impl |for )\b([A-Z]\w*) \{(?:[^{};]*,)?\s*$/.exec(
    before.replace(/\/\/.*/g, ''),
  )?.[1];
  const fields = symbols.filter(({ kind, owner }) => kind === 'field' && owner === literal);
  return fields.length ? fields : symbols.filter(({ owner }) => !owner);
}
