// Reads the destinations in Chromium's PDF, and adds what Chromium cannot: the book's outline, and form fields.
import { PDFArray, PDFDict, PDFHexString, PDFName, PDFString, StandardFonts } from 'pdf-lib';
import { targetOf } from './front-matter.mjs';

/** @typedef {import('pdf-lib').PDFDocument} PDFDocument */
/** @typedef {{title: string, id: string, children?: Bookmark[]}} Bookmark */

/** Links to this URL mark the places of form fields. */
export const FIELD_URL = 'https://field.invalid/';
const MULTILINE_FLAG = 1 << 12;
const PRINT_FLAG = 1 << 2;

const name = PDFName.of;

/** The page number of each id that something links to. @param {PDFDocument} pdf @returns {Record<string, number>} */
export function pageNumbers(pdf) {
  const numbers = new Map(pdf.getPages().map((page, index) => [page.ref.toString(), index + 1]));
  const destinations = pdf.catalog.lookup(name('Dests'), PDFDict);
  return Object.fromEntries(
    destinations
      .keys()
      .map(id => [id.decodeText(), numbers.get(destinations.lookup(id, PDFArray).get(0).toString()) ?? 0]),
  );
}

/** Every link on every page. @param {PDFDocument} pdf */
export const linksIn = pdf =>
  pdf.getPages().flatMap(page =>
    (page.node.Annots()?.asArray() ?? []).map(ref => {
      const annotation = pdf.context.lookup(ref, PDFDict);
      const url = annotation.lookupMaybe(name('A'), PDFDict)?.lookupMaybe(name('URI'), PDFString)?.decodeText();
      return { page, ref, annotation, url, id: annotation.lookupMaybe(name('Dest'), PDFName)?.decodeText() };
    }),
  );

/** @param {PDFDocument} pdf @param {import('./main.mjs').Edition} edition */
export function addBookmarks(pdf, { contents, chapters }) {
  const { context } = pdf;
  const destinations = pdf.catalog.lookup(name('Dests'), PDFDict);

  /** @param {import('./contents.mjs').Entry} entry @returns {Bookmark} */
  const bookmark = entry => ({
    title: entry.title,
    id: targetOf(entry),
    children: [
      ...(chapters.find(chapter => chapter.path === entry.path)?.headings ?? []),
      ...entry.children.map(bookmark),
    ],
  });

  /** Writes sibling bookmarks, collapsed, and returns their parent's entries. @param {Bookmark[]} siblings @param {import('pdf-lib').PDFRef} parent */
  function write(siblings, parent) {
    if (!siblings.length) return {};
    const refs = siblings.map(() => context.nextRef());
    siblings.forEach(({ title, id, children = [] }, index) =>
      context.assign(
        refs[index],
        context.obj({
          Title: PDFHexString.fromText(title),
          Dest: destinations.lookup(name(id), PDFArray),
          Parent: parent,
          Prev: refs[index - 1],
          Next: refs[index + 1],
          ...write(children, refs[index]),
        }),
      ),
    );
    return { First: refs[0], Last: refs.at(-1), Count: -refs.length };
  }

  const root = context.nextRef();
  const top = [
    { title: 'About this edition', id: 'about' },
    { title: 'Contents', id: 'contents' },
    ...contents.map(bookmark),
  ];
  context.assign(root, context.obj({ Type: 'Outlines', ...write(top, root), Count: top.length }));
  pdf.catalog.set(name('Outlines'), root);
  pdf.catalog.set(name('PageMode'), name('UseOutlines'));
}

/** Turns each link to `FIELD_URL` into a text field. @param {PDFDocument} pdf */
export async function addFormFields(pdf) {
  const fields = linksIn(pdf).filter(({ url }) => url?.startsWith(FIELD_URL));
  const style = PDFString.of('/Helvetica 10 Tf 0 0.2 0.5 rg');
  fields.forEach(({ page, annotation, url = '' }, index) => {
    const query = new URL(url).searchParams;
    for (const key of ['A', 'Contents']) annotation.delete(name(key));
    const entries = pdf.context.obj({
      Subtype: 'Widget',
      FT: 'Tx',
      P: page.ref,
      F: PRINT_FLAG,
      DA: style,
      Ff: Number(query.get('lines')) ? MULTILINE_FLAG : 0,
      T: PDFString.of(`answer-${index + 1}`),
      TU: PDFHexString.fromText(query.get('description') ?? ''),
    });
    for (const [key, value] of entries.entries()) annotation.set(key, value);
  });
  const font = await pdf.embedFont(StandardFonts.Helvetica);
  pdf.catalog.set(
    name('AcroForm'),
    pdf.context.obj({ Fields: fields.map(field => field.ref), DA: style, DR: { Font: { Helvetica: font.ref } } }),
  );
}
