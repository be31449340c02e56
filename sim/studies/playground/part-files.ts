import { dirname, join, relative, sep } from 'node:path';
import { mapValues } from '../../collections.ts';
import { isPlain } from '../../experiment/custom/load-parts.ts';
import { isLoaded, type PartOrigin } from '../../experiment/custom/parts.ts';
import type { CustomPartInfo } from './model/config.ts';

/** Gives each custom part of a scenario a path, by which YAML can name it. */
export class PartFiles {
  /** The loaded parts by path from the root. */
  readonly parts = new Map<string, { readonly origin: PartOrigin }>();
  /** Files to write, with their texts. Each exports a part that stands in a TypeScript scenario itself. */
  readonly extracts = new Map<string, string>();
  readonly #files = new Map<PartOrigin, string>();
  readonly #root: string;
  readonly #folder: string;

  /** @param folder - Where extracts go. */
  constructor(root: string, folder: string) {
    this.#root = root;
    this.#folder = folder;
  }

  get partInfos(): CustomPartInfo[] {
    return Array.from(this.parts, ([file, part]) => {
      const { kind, name, label } = part.origin;
      return { kind, name, label, file, namesNodes: 'namesNodes' in part };
    });
  }

  /** The value at these steps from the top of a scenario, with paths in place of parts. */
  replacePartsWithPaths(value: unknown, steps: readonly string[] = []): unknown {
    if (isLoaded(value)) return this.#pathOf(value, steps);
    if (Array.isArray(value)) return value.map((item, i) => this.replacePartsWithPaths(item, [...steps, String(i)]));
    return isPlain(value)
      ? mapValues({ ...value }, (inner, key) => this.replacePartsWithPaths(inner, [...steps, key]))
      : value;
  }

  #pathOf(part: { readonly origin: PartOrigin }, steps: readonly string[]): string {
    const { origin } = part;
    const hasOwnFile = origin.label !== origin.name;
    const file = this.#files.get(origin) ?? (hasOwnFile ? origin.file : this.#extract(part, steps));
    const path = relativeImportPath(this.#root, file);
    this.#files.set(origin, file);
    this.parts.set(path, part);
    return path;
  }

  #extract(part: { readonly origin: PartOrigin }, steps: readonly string[]): string {
    const file = join(this.#folder, `playground-part-${this.extracts.size + 1}.mjs`);
    const text = `// A part of a scenario, for the YAML that the playground copies.
import scenario from ${JSON.stringify(relativeImportPath(dirname(file), part.origin.file))};

let part = scenario.default ?? scenario;
for (const step of ${JSON.stringify(steps)}) if (typeof part.create !== 'function') part = part[step];
export default ${'namesNodes' in part ? '{ ...part, namesNodes: true }' : 'part'};
`;
    this.extracts.set(file, text);
    return file;
  }
}

function relativeImportPath(folder: string, file: string): string {
  const path = relative(folder, file).replaceAll(sep, '/');
  return path.startsWith('../') ? path : `./${path}`;
}
