// @ts-check
// Files for a page to open.

/** @param {string} name @param {string | Buffer} content */
export const fileOf = (name, content) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });

/** The encodings with a byte order mark that editors and PowerShell write. @param {string} text */
export const withByteOrderMarks = text => ({
  'utf-8-bom': Buffer.from(`\ufeff${text}`),
  'utf-16le': Buffer.from(`\ufeff${text}`, 'utf16le'),
  'utf-16be': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
});
