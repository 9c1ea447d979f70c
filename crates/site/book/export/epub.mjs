// Packages the captured chapters as EPUB 3, with formulas in MathML and figures in SVG.
import { strToU8, zipSync } from 'fflate';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { fill, resolveLinks } from './capture.mjs';
import { LICENCE, contentsList, cover, escape, titlePage } from './front-matter.mjs';
import { openDocument } from './document.mjs';
import { step } from './step.mjs';

/** @typedef {import('./main.mjs').Edition} Edition */
/** @typedef {{name: string, type: string, content: string | Uint8Array, properties?: string}} Item */

const XML = '<?xml version="1.0" encoding="UTF-8"?>\n';
const XHTML = 'application/xhtml+xml';
const CONTAINER = `${XML}<container version="1.0" xmlns="urn:oasis:names:tc:opendocument:xmlns:container">
<rootfiles><rootfile full-path="book/package.opf" media-type="application/oebps-package+xml"/></rootfiles></container>`;

/** @param {string} name @param {string} title @param {string} body @returns {Item} */
const page = (name, title, body, properties = body.includes('<math') ? 'mathml' : '') => ({
  name,
  properties,
  type: XHTML,
  content: `${XML}<!DOCTYPE html>
<html xmlns="http://www.w3.org/1999/xhtml" xmlns:epub="http://www.idpf.org/2007/ops" lang="en-GB" xml:lang="en-GB">
<head><title>${escape(title)}</title><link rel="stylesheet" href="text.css"/></head>
<body>${body}</body></html>`,
});

/** @param {{id: string}} chapter @param {number} section */
const fileName = ({ id }, section) => `${id}${section ? `.${section + 1}` : ''}.xhtml`;

/** @param {import('./capture.mjs').Chapter} chapter @param {(id: string) => string | undefined} locate @returns {Item[]} */
function chapterItems(chapter, locate) {
  const figureName = (/** @type {number} */ index) => `figures/${chapter.id}-${index + 1}.svg`;
  const pages = chapter.sections.map(({ xhtml }, section) => {
    const withFigures = fill(
      xhtml,
      'figure',
      index => `<img src="${figureName(index)}" alt="${escape(chapter.figures[index].description)}"/>`,
    );
    const body = fill(withFigures, 'formula', index => chapter.formulas[index].mathml);
    return page(fileName(chapter, section), chapter.title, resolveLinks(body, locate));
  });
  return [
    ...pages,
    ...chapter.figures.map(({ narrow }, index) => ({
      name: figureName(index),
      type: 'image/svg+xml',
      content: XML + narrow,
    })),
  ];
}

/** A UUID that is the same for every export of one release and selection. @param {Edition} edition */
function identifier({ title, version, only }) {
  const hash = createHash('sha256')
    .update(JSON.stringify([title, version, only]))
    .digest('hex');
  return hash.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, 'urn:uuid:$1-$2-8$3-8$4-$5');
}

/** @param {Edition} edition @param {Item[]} items */
function packageDocument(edition, items) {
  const manifest = items.map(
    ({ name, type, properties }, index) =>
      `<item id="item-${index}" href="${name}" media-type="${type}"${properties ? ` properties="${properties}"` : ''}/>`,
  );
  const spine = items.flatMap(({ type }, index) => (type === XHTML ? [`<itemref idref="item-${index}"/>`] : []));
  return `${XML}<package xmlns="http://www.idpf.org/2007/opf" version="3.0" unique-identifier="id" xml:lang="en-GB">
<metadata xmlns:dc="http://purl.org/dc/elements/1.1/">
<dc:identifier id="id">${identifier(edition)}</dc:identifier>
<dc:title>${escape(edition.title)}</dc:title>
<dc:description>${escape(edition.description)}</dc:description>
${edition.authors.map(author => `<dc:creator>${escape(author)}</dc:creator>`).join('\n')}
<dc:language>en-GB</dc:language>
<dc:rights>${LICENCE}</dc:rights>
<meta property="dcterms:modified">${new Date().toISOString().replace(/\.\d+/, '')}</meta>
<meta name="cover" content="item-${items.findIndex(item => item.properties === 'cover-image')}"/>
</metadata>
<manifest>${manifest.join('\n')}</manifest>
<spine>${spine.join('\n')}</spine>
</package>`;
}

/** @param {import('playwright-core').Browser} browser @param {string} base @param {Edition} edition */
async function coverImage(browser, base, edition) {
  const screen = { viewport: { width: 794, height: 1120 }, deviceScaleFactor: 1.5 };
  const tab = await openDocument(browser, base, edition.title, cover(edition), screen);
  const image = await tab.screenshot();
  await tab.close();
  return image;
}

/** @param {import('playwright-core').Browser} browser @param {string} base @param {Edition} edition */
export async function makeEpub(browser, base, edition) {
  const urls = new Map(
    edition.chapters.flatMap(chapter =>
      chapter.sections.flatMap(({ ids }, section) => ids.map(id => [id, `${fileName(chapter, section)}#${id}`])),
    ),
  );
  const locate = (/** @type {string} */ id) => urls.get(id);
  const contents = `<nav epub:type="toc" class="contents"><h1>Contents</h1>${contentsList(edition.contents)}</nav>`;
  /** @type {Item[]} */
  const items = [
    { name: 'text.css', type: 'text/css', content: readFileSync(new URL('styles/text.css', import.meta.url)) },
    {
      name: 'cover.png',
      type: 'image/png',
      properties: 'cover-image',
      content: await step('draw the cover', () => coverImage(browser, base, edition)),
    },
    page('cover.xhtml', 'Cover', `<img class="cover-image" src="cover.png" alt="${escape(edition.title)}"/>`),
    page('about.xhtml', edition.title, titlePage(edition)),
    page('contents.xhtml', 'Contents', resolveLinks(contents, locate), 'nav'),
    ...edition.chapters.flatMap(chapter => chapterItems(chapter, locate)),
  ];
  return zipSync({
    // The format requires this file to come first, uncompressed.
    mimetype: [strToU8('application/epub+zip'), { level: 0 }],
    'META-INF/container.xml': strToU8(CONTAINER),
    'book/package.opf': strToU8(packageDocument(edition, items)),
    ...Object.fromEntries(
      items.map(({ name, content }) => [`book/${name}`, typeof content === 'string' ? strToU8(content) : content]),
    ),
  });
}
