import { dirname, join, relative, sep } from 'node:path';
import { mapValues } from '../../base/collections.ts';
import { isArrayOrPlainObject } from '../../experiment/custom/load-plugins.ts';
import { isLoadedPlugin, type PluginOrigin } from '../../experiment/custom/plugins.ts';
import type { PluginInfo } from './model/config.ts';

/** Gives each plugin of a scenario a path, by which YAML can name it. */
export class PluginFiles {
  /** The loaded plugins, by their path from the project's root. */
  readonly plugins = new Map<string, { readonly origin: PluginOrigin }>();
  /**
   * The modules to write, as text by file name. Each re-exports a plugin defined inline in a TypeScript scenario.
   */
  readonly extracts = new Map<string, string>();
  readonly #files = new Map<PluginOrigin, string>();
  readonly #root: string;
  readonly #folder: string;

  /** @param folder - The folder for the modules that re-export inline plugins. */
  constructor(root: string, folder: string) {
    this.#root = root;
    this.#folder = folder;
  }

  get pluginInfos(): PluginInfo[] {
    return Array.from(this.plugins, ([file, plugin]) => {
      const { kind, name, label } = plugin.origin;
      return { kind, name, label, file, namesNodes: 'namesNodes' in plugin };
    });
  }

  /** Replaces each plugin within a scenario value by its file path. `steps` locates the value in the scenario. */
  replacePluginsWithPaths(value: unknown, steps: readonly string[] = []): unknown {
    if (isLoadedPlugin(value)) return this.#pathOf(value, steps);
    if (Array.isArray(value)) return value.map((item, i) => this.replacePluginsWithPaths(item, [...steps, String(i)]));
    return isArrayOrPlainObject(value)
      ? mapValues({ ...value }, (inner, key) => this.replacePluginsWithPaths(inner, [...steps, key]))
      : value;
  }

  #pathOf(plugin: { readonly origin: PluginOrigin }, steps: readonly string[]): string {
    const { origin } = plugin;
    const hasOwnFile = origin.label !== origin.name;
    const file = this.#files.get(origin) ?? (hasOwnFile ? origin.file : this.#extract(plugin, steps));
    const path = relativeImportPath(this.#root, file);
    this.#files.set(origin, file);
    this.plugins.set(path, plugin);
    return path;
  }

  #extract(plugin: { readonly origin: PluginOrigin }, steps: readonly string[]): string {
    const file = join(this.#folder, `playground-part-${this.extracts.size + 1}.mjs`);
    const text = `// A part of a scenario, for the YAML that the playground copies.
import scenario from ${JSON.stringify(relativeImportPath(dirname(file), plugin.origin.file))};

let part = scenario.default ?? scenario;
for (const step of ${JSON.stringify(steps)}) if (typeof part.create !== 'function') part = part[step];
export default ${'namesNodes' in plugin ? '{ ...part, namesNodes: true }' : 'part'};
`;
    this.extracts.set(file, text);
    return file;
  }
}

function relativeImportPath(folder: string, file: string): string {
  const path = relative(folder, file).replaceAll(sep, '/');
  return path.startsWith('../') ? path : `./${path}`;
}
