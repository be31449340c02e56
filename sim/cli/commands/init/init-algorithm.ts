import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Family } from '../../../experiment/schema/scenario-schema.ts';
import { HOME } from '../../../installation.ts';
import { EXAMPLES } from './init-files.ts';

export const LANGUAGES = ['typescript', 'python', 'go'] as const;
export type Language = (typeof LANGUAGES)[number];

/** The example programs in scenarios/examples/twins that `init` copies for languages other than TypeScript. */
export const EXAMPLE_PROGRAMS = { balancer: 'fewest-open', placement: 'highest-score', rebalancer: 'fair-share' };

/** The files of a new algorithm and its test, and the entry file that a scenario refers to. */
export function algorithmFiles(family: Family, language: Language): { entry: string; files: Record<string, string> } {
  const stem = `my-${family}`;
  const entry = { typescript: `${stem}.ts`, python: `${stem}.py`, go: stem }[language];
  const example = (ending: string) =>
    readFileSync(join(HOME, 'scenarios/examples/twins', EXAMPLE_PROGRAMS[family] + ending), 'utf8');
  const test = (subject: string, imports = '') =>
    `import { ${family}Conformance } from 'evenkeel/conformance';\n${imports}\n${family}Conformance(${subject});\n`;
  if (language === 'typescript') {
    const name = `my${family.charAt(0).toUpperCase()}${family.slice(1)}`;
    const imports = `import { ${name} } from './${stem}.js';\n`;
    return { entry, files: { [entry]: EXAMPLES[family].algorithm, [`${stem}.test.ts`]: test(name, imports) } };
  }
  const sources =
    language === 'go'
      ? { [`${stem}.go`]: example('.go'), [entry]: goLauncherScript(stem) }
      : { [entry]: example('.py') };
  return { entry, files: { ...sources, [`${stem}.${language}.test.ts`]: test(`'./${entry}'`) } };
}

const goLauncherScript = (stem: string) => `#!/bin/sh
# Builds at each start, so that no binary is out of date, and \`gate --against\` runs each revision's own source.
cd "$(dirname "$0")" && exec go run ${stem}.go
`;
