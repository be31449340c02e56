import { dirname, join, relative, sep } from 'node:path';
import { mapValues } from '../../collections.ts';
import { isPlain } from '../../experiment/custom/load-plugins.ts';
import { isLoaded, type PluginOrigin } from '../../experiment/custom/plugins.ts';
import type { CustomPartInfo } from './model/config.ts';

/** Gives each custom part of a scenario a path, by which YAML can name it. */
export class PartFiles {
  /** The loaded custom parts, by their path from the project's root. */
  readonly parts = new Map<string, { readonly origin: PluginOrigin }>();
  /**
   * The modules to write, as text by file name. Each re-exports a part that is defined inline in a TypeScript scenario.
   */
  readonly extracts = new Map<string, string>();
  readonly #files = new Map<PluginOrigin, string>();
  readonly #root: string;
  readonly #folder: string;

  /** @param folder - The folder for the modules that re-export inline parts. */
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

  /** Replaces each custom part within a scenario value by its file path. `steps` locates the value in the scenario. */
  replacePartsWithPaths(value: unknown, steps: readonly string[] = []): unknown {
    if (isLoaded(value)) return this.#pathOf(value, steps);
    if (Array.isArray(value)) return value.map((item, i) => this.replacePartsWithPaths(item, [...steps, String(i)]));
    return isPlain(value)
      ? mapValues({ ...value }, (inner, key) => this.replacePartsWithPaths(inner, [...steps, key]))
      : value;
  }

  #pathOf(part: { readonly origin: PluginOrigin }, steps: readonly string[]): string {
    const { origin } = part;
    const hasOwnFile = origin.label !== origin.name;
    const file = this.#files.get(origin) ?? (hasOwnFile ? origin.file : this.#extract(part, steps));
    const path = relativeImportPath(this.#root, file);
    this.#files.set(origin, file);
    this.parts.set(path, part);
    return path;
  }

  #extract(part: { readonly origin: PluginOrigin }, steps: readonly string[]): string {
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
