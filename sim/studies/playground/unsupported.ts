import { withAdviceSpelt } from '../../../reports/answer/advice.ts';
import { playMoment } from '../../../reports/answer/messages/omissions.ts';
import { isLongRun } from '../../experiment/real-size.ts';
import type { ResolvedVariant } from '../../experiment/scenario/loaded-scenario.ts';
import type { OrdinaryRunFacts } from '../../notices/record.ts';
import { loadsByPath } from '../../traffic/schema.ts';

/** Why a comparison has no playground, or a variant is not in it. */
export type UnsupportedReason =
  | { readonly kind: 'log' | 'defect' | 'not-yaml' | 'no-trial' | 'shard' | 'revision' }
  | ({ readonly kind: 'long-run' } & OrdinaryRunFacts)
  | { readonly kind: 'program'; readonly name: string }
  | { readonly kind: 'needs-node' | 'not-bundled'; readonly what: string };

/** The reason why a browser cannot run this variant's scenario, if any. Custom code is checked separately. */
export function findUnsupportedReason({ scenario }: ResolvedVariant): UnsupportedReason | undefined {
  if (loadsByPath(scenario.traffic).some(([, load]) => 'trace' in load)) return { kind: 'log' };
  return isLongRun(scenario) ? { kind: 'long-run' } : undefined;
}

export function describeUnsupported(unsupported: UnsupportedReason): string {
  switch (unsupported.kind) {
    case 'log':
      return 'the traffic comes from a log, which is never embedded; `trace profile` makes a profile of it';
    case 'long-run':
      return withAdviceSpelt(`this is a long run, of which the report shows one moment; ${playMoment(unsupported)}`);
    case 'program':
      return `${unsupported.name} is an external program, which a browser cannot start`;
    case 'needs-node':
      return `custom code uses ${unsupported.what}, which a browser does not have`;
    case 'not-bundled':
      return `custom code cannot be bundled for a browser: ${unsupported.what}`;
    case 'defect':
      return 'a planted defect needs another copy of the store';
    case 'not-yaml':
      return 'the settings cannot be written as one YAML file';
    case 'no-trial':
      return 'no trial has finished';
    case 'shard':
      return 'a shard has no report';
    case 'revision':
      return 'it cannot hold the code of two revisions';
  }
}
