import type { Shares } from '../../traits/shares.ts';
import {
  type Bar,
  equalWeights,
  highest,
  rotated,
  sharedRun,
  type TraitGroup,
  type TraitResult,
  trait,
} from '../../traits/trait.ts';
import { BackendTestBed, type BalancerSubject, type PoolSettings, picksDiffer, type Server } from './pool.ts';
import { AVOIDED, MISPLACED, SHORTFALL } from './scales.ts';
import { COLD } from './starts.ts';

type Fault = Partial<Pick<Server, 'slowness' | 'outcome'>>;

const HEALTHY: Fault = { slowness: 1, outcome: 'ok' };
const SLOW: Fault = { slowness: 10 };
const FAILING: Fault = { outcome: 'failed' };
const SILENT: Fault = { outcome: 'timeout' };

/** Plays requests, turns the fault of one backend on and off, and returns the shares of some periods. */
type Script<Period extends string> = (pool: BackendTestBed, setIll: (isIll: boolean) => void) => Record<Period, Shares>;

/**
 * Compares a run in which one of five backends has a fault with the same run without it. A fair share alone would not
 * do as the measure: a balancer that never picks the backend would seem to avoid it.
 */
function againstHealthyRun<Period extends string>(script: Script<Period>, settings?: PoolSettings) {
  const poolOf = (subject: BalancerSubject, seed: number) =>
    new BackendTestBed(subject, seed, equalWeights(5), settings);
  const healthyRun = sharedRun((subject: BalancerSubject, seed) => script(poolOf(subject, seed), () => {}));
  return (fault: Fault) =>
    sharedRun((subject: BalancerSubject, seed) => {
      const healthy = healthyRun(subject, seed);
      const pool = poolOf(subject, seed);
      const ill = backendInUse(rotated(pool.servers, seed), Object.values(healthy));
      const faulty = script(pool, (isIll) => Object.assign(ill, isIll ? fault : HEALTHY));
      const resultBy = (measure: (counts: Counts) => number) => (period: Period, situation: string) =>
        comparePeriod(ill, faulty[period], healthy[period], situation, measure);
      return {
        portion: resultBy(portionOf),
        shortfall: resultBy((counts) => Math.max(0, 1 - portionOf(counts))),
        growth: resultBy(({ got, usual }) => got / usual),
      };
    });
}

/** The first backend that gets half of its fair share in every period, or else the one that comes closest. */
function backendInUse(servers: readonly Server[], periods: readonly Shares[]): Server {
  return highest(servers, ({ id }) => Math.min(0.5, ...periods.map((each) => each.of(id).got / each.of(id).fair)));
}

/** The requests of the ill backend: with the fault, without it, and by weight. */
interface Counts {
  readonly got: number;
  readonly usual: number;
  readonly fair: number;
}

/** A backend that the balancer favours is not avoided until it gets less than a fair share, too. */
function portionOf({ got, usual, fair }: Counts): number {
  return got / Math.min(usual, fair);
}

function comparePeriod(
  { id }: Server,
  faulty: Shares,
  healthy: Shares,
  situation: string,
  measure: (counts: Counts) => number,
): TraitResult | undefined {
  const { got, fair } = faulty.of(id);
  const usual = healthy.of(id).got;
  if (usual === 0) return undefined;
  const others = `${usual} without the fault, and a fair share of ${Math.round(fair)}`;
  return {
    value: measure({ got, usual, fair }),
    example: `${situation}, ${id} got ${got} of ${faulty.count} requests, against ${others}`,
    picture: {
      of: 'requests',
      mark: 'the run without the fault',
      bars: faulty.nodes.map((node): Bar => [node.id, node.got, healthy.of(node.id).got]),
    },
  };
}

/** The backend falls ill, and the balancer has some time to notice. */
function fallIll(pool: BackendTestBed, setIll: (isIll: boolean) => void, load: number): void {
  setIll(true);
  pool.play(80, load);
}

function lastingIllness(load: number, settings?: PoolSettings) {
  return againstHealthyRun((pool, setIll) => {
    fallIll(pool, setIll, load);
    return { ill: pool.shares(300, load) };
  }, settings);
}

/** A fault, a minute and a half of health, and the same fault again. */
const relapse = againstHealthyRun((pool, setIll) => {
  fallIll(pool, setIll, 0.3);
  const ill = pool.shares(300, 0.3);
  setIll(false);
  pool.play(270, 0.03);
  const recovered = pool.shares(250, 0.3);
  setIll(true);
  return { ill, recovered, again: pool.shares(200, 0.3) };
});

function illness(fault: Fault, state: string) {
  const run = relapse(fault);
  return {
    avoided: (subject: BalancerSubject, seed: number) => run(subject, seed).portion('ill', `while it ${state}`),
    recovered: (subject: BalancerSubject, seed: number) =>
      run(subject, seed).shortfall('recovered', `90 s after it ${state}`),
    again: (subject: BalancerSubject, seed: number) =>
      run(subject, seed).portion('again', `right after it ${state} a second time`),
  };
}

const slow = illness(SLOW, 'was 10 times slower');
const failing = illness(FAILING, 'failed every request at once');
const silent = illness(SILENT, 'answered nothing');
const slowAtLightLoad = lastingIllness(0.02)(SLOW);
const slowBelowOneMs = lastingIllness(0.0002, { serviceMs: 0.04 })(SLOW);
const failingUnderLoad = lastingIllness(0.7)(FAILING);

/** Each update makes a balancer forget, if it keeps its state by position or builds it anew. */
const reordered = againstHealthyRun((pool, setIll) => {
  fallIll(pool, setIll, 0.2);
  const ill = pool.shares(240, 0.2, (i) => {
    if (i % 12 === 0) pool.update(rotated(pool.servers, 1));
    return pool.send();
  });
  return { ill };
});

function rememberedAcrossUpdates(name: string, fault: Fault, state: string) {
  const run = reordered(fault);
  return trait<BalancerSubject>(name, AVOIDED, (subject, seed) =>
    run(subject, seed).portion('ill', `while it ${state} and the table was often reordered`),
  );
}

const cancelled = againstHealthyRun((pool, setIll) => {
  fallIll(pool, setIll, 0.3);
  setIll(false);
  return { after: pool.shares(200, 0.3) };
})({ outcome: 'cancelled' });

const flaky = againstHealthyRun((pool, setIll) => {
  const sent = pool.play(600, 0.1, () => {
    setIll(pool.draws.below(12) === 0);
    return pool.send();
  });
  return { ill: pool.sharesOf(sent.slice(300)) };
})(FAILING);

const LESS_AVOIDED = { ...AVOIDED, poor: 0.7 };
const ATTRACTED = {
  ...AVOIDED,
  meaning: "of the backend's usual requests reach it",
  allowance: 0.2,
  good: 1.2,
  poor: 2,
};

export const FAULTS: TraitGroup<BalancerSubject> = {
  title: 'Faults',
  isAttempted(create) {
    const play = (...faults: Fault[]) => {
      const pool = new BackendTestBed({ create, start: COLD }, 1, equalWeights(5));
      for (const [position, fault] of faults.entries()) Object.assign(pool.at(position), fault);
      return pool.play(600, 0.3);
    };
    return [SLOW, FAILING, SILENT].some((fault) => picksDiffer(play(), play(fault, fault)));
  },
  traits: [
    trait('a slow backend is avoided', AVOIDED, slow.avoided),
    trait('a slow backend is avoided at light load', LESS_AVOIDED, (...run) =>
      slowAtLightLoad(...run).portion('ill', 'while it was 10 times slower, at 2 % load'),
    ),
    trait('a slow backend is avoided below a millisecond', LESS_AVOIDED, (...run) =>
      slowBelowOneMs(...run).portion('ill', 'while it took 0.4 ms and the others 0.04 ms'),
    ),
    trait('a failing backend is avoided', AVOIDED, failing.avoided),
    trait('a failing backend attracts no extra requests', ATTRACTED, (...run) =>
      failingUnderLoad(...run).growth('ill', 'while it failed every request at once, at 70 % load'),
    ),
    trait('a silent backend is avoided', AVOIDED, silent.avoided),
    trait('a second slowdown is noticed', AVOIDED, slow.again),
    trait('a second outage is noticed', AVOIDED, failing.again),
    rememberedAcrossUpdates('slowness is remembered across updates', SLOW, 'was slow'),
    rememberedAcrossUpdates('failures are remembered across updates', FAILING, 'failed'),
    trait('a backend that was slow gets its share again', SHORTFALL, slow.recovered),
    trait('a backend that failed gets its share again', SHORTFALL, failing.recovered),
    trait('a backend that was silent gets its share again', SHORTFALL, silent.recovered),
    trait('cancelled requests count against no backend', SHORTFALL, (...run) =>
      cancelled(...run).shortfall('after', 'after clients had cancelled its requests'),
    ),
    trait('rare errors do not shut a backend out', SHORTFALL, (...run) =>
      flaky(...run).shortfall('ill', 'while one in 12 of its requests failed'),
    ),
    trait('requests are spread while all backends fail', { ...MISPLACED, allowance: 0.04 }, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(5));
      for (const server of pool.servers) server.outcome = 'failed';
      return pool.shares(300, 0.3).misplaced('while all failed');
    }),
    trait('shares return after all backends failed', { ...MISPLACED, allowance: 0.04 }, (subject, seed) => {
      const pool = new BackendTestBed(subject, seed, equalWeights(5));
      for (const server of pool.servers) server.outcome = 'failed';
      pool.play(100, 0.3);
      for (const server of pool.servers) server.outcome = 'ok';
      pool.play(150, 0.02);
      return pool.shares(300, 0.3).misplaced('75 s after all had failed');
    }),
  ],
};
