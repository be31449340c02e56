/** The mean width of a character as a share of the font's size, with room for a font that is wider than most. */
export const CHARACTER_SHARE = 0.6;

/** Breaks a text at spaces into lines that fit a width, since SVG does not wrap text. */
export function wrapText(text: string, widthPx: number, fontPx: number): string[] {
  const most = Math.floor(widthPx / (CHARACTER_SHARE * fontPx));
  return text.match(new RegExp(`\\S.{0,${most - 1}}(?= |$)|\\S{${most}}`, 'gu')) ?? [];
}
