import { expect, it } from 'vitest';
import { ROOT } from '../../../testdata/trials.ts';
import { scenarioSchema } from '../../schema/scenario-schema.ts';
import { lint } from './lint.ts';

it.each([
  ['zone:a', {}, ['sole-metadata-struck']],
  ['rack:a/1', {}, ['sole-metadata-struck']],
  ['zone:b', {}, []],
  ['zone:c', {}, ['gateways-spared']],
  [['zone:c', 'gateway-1'], {}, []],
  ['zone:a', { metadata: { count: 1 } }, []],
  ['zone:c', { gateways: { count: 2 } }, []],
  ['metadata-1', {}, []],
])('names only unwritten defaults that decide a crash of %s in %j', async (target, services, kinds) => {
  const raw = {
    name: 'zones',
    duration: '2s',
    cluster: { data: { count: 9 }, ...services },
    traffic: { rate: 10, keys: { count: 10 } },
    faults: [{ kind: 'crash', target, at: '1s' }],
  };
  const { warnings } = await lint(ROOT, { file: '', scenario: scenarioSchema.parse(raw), raw, overrides: [] }, [
    'default',
  ]);
  expect(warnings.filter(({ path }) => path.endsWith('.count')).map(({ notice }) => notice.kind)).toEqual(kinds);
});
