import { expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { selfDisabledPolicyNotices } from '../../../reports/compare/topics/explanations.ts';
import { smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import { runTrial } from '../trial.ts';

it('a record says which policy did nothing, and why', async () => {
  const record = (gateways: number) =>
    runTrial(
      trialOf(
        variantOf(
          smallScenario({
            duration: '500ms',
            variants: { only: { balancer: 'zone-aware' } },
            cluster: { data: { count: 6 }, gateways: { count: gateways } },
          }),
          'only',
        ),
        1,
      ),
    );
  const off = await record(1);
  expect(off.switchedOff).toEqual([
    { policy: 'zone-aware', why: 'all gateways are in one zone', nodes: ['gateway-1'] },
  ]);
  expect(selfDisabledPolicyNotices([off, off]).map(formatNotice)).toEqual([
    'only: zone-aware switched itself off: all gateways are in one zone',
  ]);
  expect((await record(3)).switchedOff).toBeUndefined();
});
