/** Quotes a word for the user's shell. */
export function quoteForShell(word: string): string {
  return globalThis.process?.platform === 'win32' ? quotedForWindows(word) : quotedForSh(word);
}

/**
 * Quotes a word for both cmd.exe and PowerShell. cmd.exe has no single quotes, and PowerShell gives a meaning to a bare
 * comma or `@`. A doubled quote keeps the rest of the word quoted in both. Backslashes escape only before a quote.
 */
export function quotedForWindows(word: string): string {
  if (/^[\w./\\=:+-]+$/.test(word)) return word;
  return `"${word.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
}

export function quotedForSh(word: string): string {
  return /^[\w./,=:@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
