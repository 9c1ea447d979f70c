// @ts-check
// Simulates a browser without CSS light-dark() by giving the function an unknown name in every style sheet.

/** Lists the first few colours that differ without light-dark(), in either scheme. @param {import('@playwright/test').Page} page */
export async function fallbackDifferences(page) {
  const found = [];
  for (const value of /** @type {const} */ (['dark', 'light'])) {
    await page.emulateMedia({ colorScheme: value });
    found.push(
      ...(await page.evaluate(async scheme => {
        const root = document.documentElement;
        if (root.classList.contains('js'))
          root.classList.replace(scheme === 'dark' ? 'light' : 'navy', scheme === 'dark' ? 'navy' : 'light');
        const sheets = [...document.styleSheets];
        const texts = await Promise.all(
          sheets.map(async sheet =>
            sheet.href ? (await fetch(sheet.href)).text() : (sheet.ownerNode?.textContent ?? ''),
          ),
        );
        if (!texts.join().includes('light-dark(')) return ['the page does not use light-dark()'];
        const colours = (/** @type {string} */ name) => {
          document.adoptedStyleSheets = texts.map((text, i) => {
            const sheet = new CSSStyleSheet({ media: sheets[i].media.mediaText });
            sheet.replaceSync(
              `${text.replace(/@font-face[^}]*}/g, '').replaceAll('light-dark(', `${name}(`)} * { transition: none !important; }`,
            );
            return sheet;
          });
          return [...document.querySelectorAll('html, body *')].flatMap(element => {
            const style = getComputedStyle(element);
            return ['color', 'background-color', 'border-top', 'fill', 'stroke'].map(
              property => `${element.tagName}.${element.classList} ${property}: ${style.getPropertyValue(property)}`,
            );
          });
        };
        for (const sheet of sheets) sheet.disabled = true;
        const [modern, old] = [colours('light-dark'), colours('unsupported')];
        for (const sheet of sheets) sheet.disabled = false;
        document.adoptedStyleSheets = [];
        return old
          .filter((colour, i) => colour !== modern[i])
          .slice(0, 3)
          .map(colour => `${scheme}: ${colour}`);
      }, value)),
    );
  }
  return found.join('; ');
}
