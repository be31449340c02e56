import { expect, it } from 'vitest';
import { afrAtAge, fitSurvival } from './survival.ts';

/** The first model has the cumulative hazard 0.01 t², and 0.012 t² at the lower end of its survival. */
const TABLE = `model,drive_days,failed,years_97pct,surv_5yr_lower,surv_5yr,surv_5yr_upper
acme x1,1000000,500,${Math.sqrt(-Math.log(0.97) / 0.012)},${Math.exp(-0.3)},${Math.exp(-0.25)},${Math.exp(-0.2)}
acme x2,100,0,0,0,1,1`;

it('recovers a Weibull curve from its table', () => {
  const curve = fitSurvival(TABLE, 'X1');
  expect(afrAtAge(curve, 0)).toBeCloseTo(0.01, 9);
  expect(afrAtAge(curve, 3)).toBeCloseTo(0.07, 9);
  expect(afrAtAge(curve, 3, 'high')).toBeCloseTo(0.084, 9);
});

it('does not take a model without failures for immortal', () => {
  expect(() => fitSurvival(TABLE, 'x2')).toThrow('too few failures');
});

it('names a cell that is no number', () => {
  expect(() => fitSurvival(TABLE.replace(',500,', ',many,'))).toThrow("failed: found 'many'");
});
