/** A field whose type is a schema of several lines, up to the line that ends at the field's own depth. */
const SCHEMA_FIELD = /^( +)\w+: (?=(z\.Zod.*\{\n(?:\1.*\n)*?\1\}.*);$)/gm;

/** A declaration file without indentation, and with a name for each zod schema that tsc has spelled out twice. */
export function shortTypes(declarations: string): string {
  const flat = (text: string) => text.replace(/^( {4})+/gm, '');
  const schemas = new Set([...declarations.matchAll(SCHEMA_FIELD)].map(([, , type = '']) => flat(type)));
  let text = flat(declarations);
  for (const [i, type] of [...schemas].sort((a, b) => b.length - a.length).entries()) {
    const around = text.split(type);
    if (around.length > 2) text = `${around.join(`Schema${i}`)}type Schema${i} = ${type};\n`;
  }
  return text;
}
