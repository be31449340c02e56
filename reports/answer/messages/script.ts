import { faultKindRow } from '../../../sim/record/schema.ts';
import { formatNames } from '../format.ts';

const PHASE_NOUNS: Readonly<Record<string, string>> = {
  diurnal: 'daily cycle',
  'flash-crowd': 'flash crowd',
  'hot-key': 'hot key',
  ramp: 'rate ramp',
  step: 'rate step',
  'thundering-herd': 'thundering herd',
};

/** Names a fault, in the same way for lines, pictures, charts and tables: `slow disk on data-8`. */
export function nameFault({ kind, targets }: { readonly kind: string; readonly targets: readonly string[] }): string {
  if (targets.length === 0) return nameKindOfFault(kind);
  return `${nounOf(kind) ?? `${kind} fault on`} ${formatNames(targets, 4)}`;
}

export function nameKindOfFault(kind: string): string {
  return nounOf(kind)?.replace(/ (of|on|to)$/, '') ?? kind;
}

function nounOf(kind: string): string | undefined {
  // Reports on a proxy call a slow disk a slowdown, since the disk only stands in for a backend.
  return kind === 'slowdown' ? 'slowdown of' : faultKindRow(kind)?.noun;
}

export function nameKindOfPhase(kind: string): string {
  return PHASE_NOUNS[kind] ?? kind;
}
