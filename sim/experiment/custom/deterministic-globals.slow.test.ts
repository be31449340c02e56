import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { completed } from '../../algorithms/algorithm.ts';
import type { CustomBalancer } from '../../algorithms/balancers/balancer.ts';
import { seededStream } from '../../algorithms/balancers/shared/seeded-stream.ts';
import type { CustomPlacement } from '../../algorithms/placements/placement.ts';
import type { CustomRebalancer } from '../../algorithms/rebalancers/rebalancer.ts';
import { balancerConformance } from '../../conformance.ts';
import { ROOT, smallScenario, trialOf, variantOf } from '../../testdata/trials.ts';
import type { ScenarioInput } from '../schema/scenario-schema.ts';
import { runTrial } from '../trial.ts';
import { EPOCH_MS, withGlobals } from './deterministic-globals.ts';
import { guardedPlacement } from './guarded-placement.ts';
import { guardedRebalancer } from './guarded-rebalancer.ts';
import { withPluginsLoaded } from './load-plugins.ts';
import { seededPlacement, seededRebalancer } from './seeded.ts';

const about = { name: 'mine', summary: 'Mine.', source: 'a test', complexity: 'O(1)', weakness: 'Many.' };

async function play(changes: Partial<ScenarioInput>) {
  const raw = await withPluginsLoaded(smallScenario({ duration: '500ms', ...changes }), 'a test', ROOT, 'a test');
  return runTrial(trialOf(variantOf(raw as ScenarioInput, 'only'), 1));
}

function picking(draw: (context: Parameters<CustomBalancer['create']>[0]) => number): CustomBalancer {
  return {
    ...about,
    create: (context) => ({
      update() {},
      pick: (eligible) => eligible.reduce((chosen, each) => (draw(context) % 1 < 0.5 ? each : chosen)),
      onDone() {},
    }),
  };
}

const byGlobals = picking(() => Math.random() + performance.now() + (Date.now() - EPOCH_MS) / 7);

/** What becomes of each global of Node in custom code. A new one must be examined before it is listed. */
const GLOBALS = {
  replaced: 'Date Intl Math Temporal performance',
  refused: 'setTimeout setInterval setImmediate queueMicrotask crypto',
  dependOnlyOnTheirArguments: `Object Function Array Number Boolean String Symbol BigInt RegExp JSON Proxy Reflect eval
    globalThis global undefined NaN Infinity parseFloat parseInt isFinite isNaN Iterator Map Set WeakMap WeakSet
    Error AggregateError EvalError RangeError ReferenceError SuppressedError SyntaxError TypeError URIError DOMException
    QuotaExceededError ArrayBuffer SharedArrayBuffer Atomics Buffer DataView Int8Array Int16Array Int32Array Uint8Array
    Uint8ClampedArray Uint16Array Uint32Array BigInt64Array BigUint64Array Float16Array Float32Array Float64Array
    decodeURI decodeURIComponent encodeURI encodeURIComponent escape unescape atob btoa TextDecoder TextEncoder URL
    URLPattern URLSearchParams Headers FormData Blob structuredClone DisposableStack WebAssembly EventTarget
    AbortController console clearImmediate clearInterval clearTimeout ByteLengthQueuingStrategy CountQueuingStrategy`,
  answerOnlyAfterTheTrial: `Promise AsyncDisposableStack AbortSignal FinalizationRegistry fetch Request Response
    WebSocket BroadcastChannel MessageChannel MessagePort PerformanceObserver PerformanceObserverEntryList Crypto
    CryptoKey SubtleCrypto CompressionStream DecompressionStream TextDecoderStream TextEncoderStream TransformStream
    TransformStreamDefaultController WritableStream WritableStreamDefaultController WritableStreamDefaultWriter
    ReadableStream ReadableByteStreamController ReadableStreamBYOBReader ReadableStreamBYOBRequest
    ReadableStreamDefaultController ReadableStreamDefaultReader`,
  // These have a real time stamp, or keep state between trials. A repeated trial shows if a result depends on them.
  differWhenRepeated: `Event CustomEvent CloseEvent ErrorEvent MessageEvent File WeakRef Performance PerformanceEntry
    PerformanceMark PerformanceMeasure PerformanceResourceTiming Storage localStorage sessionStorage`,
  describeTheMachineOnRequest: 'process navigator Navigator',
};

it('knows every global of Node', () => {
  const script = 'console.log(Object.getOwnPropertyNames(globalThis).join(" "))';
  const found = execFileSync('node', ['--input-type=module'], { input: script, encoding: 'utf8' }).trim().split(' ');
  expect(found).toContain('Temporal');
  expect([...new Set(found).difference(new Set(Object.values(GLOBALS).join(' ').split(/\s+/)))]).toEqual([]);
});

describe('the globals of chance and time', () => {
  it('give `Temporal.Now` the virtual time in UTC, and the real time afterwards', () => {
    const read = () =>
      Object.getOwnPropertyNames(Temporal.Now).map((name) => `${name} ${Reflect.get(Temporal.Now, name)()}`);
    const globals = { random: { next: () => 0 }, nowMs: () => 12.5 };
    expect(withGlobals(globals, read).sort()).toEqual([
      'instant 2025-01-01T00:00:00.012Z',
      'plainDateISO 2025-01-01',
      'plainDateTimeISO 2025-01-01T00:00:00.012',
      'plainTimeISO 00:00:00.012',
      'timeZoneId UTC',
      'zonedDateTimeISO 2025-01-01T00:00:00.012+00:00[UTC]',
    ]);
    expect(withGlobals(globals, () => Temporal.Now.plainTimeISO('Asia/Tokyo').hour)).toBe(9);
    expect(Math.abs(Temporal.Now.instant().epochMilliseconds - Date.now())).toBeLessThan(60_000);
  });

  it('answer from the deterministic globals, and from the machine again after it has thrown', () => {
    const globals = { random: { next: () => 0.25 }, nowMs: () => 12.5 };
    const read = () => [
      Math.random(),
      performance.now(),
      Date.now(),
      Date.parse(new Date().toJSON()),
      new Date(5).getTime(),
    ];
    expect(withGlobals(globals, read)).toEqual([0.25, 12.5, EPOCH_MS + 12, EPOCH_MS + 12, 5]);
    expect(() => withGlobals(globals, () => JSON.parse('{'))).toThrow();
    expect(Math.abs(Date.now() - performance.timeOrigin - performance.now())).toBeLessThan(60_000);
    expect(new Set([Math.random(), Math.random(), Math.random()]).size).toBeGreaterThan(1);
    expect(new Date().constructor).toBe(Date);
  });

  it('are a balancer’s own stream and its gateway’s clock in a trial', async () => {
    const byContext = picking(({ random, nowMs }) => random.next() + nowMs() + Math.floor(nowMs()) / 7);
    const library = await play({ variants: { only: { balancer: byGlobals } } });
    const reference = await play({ variants: { only: { balancer: byContext } } });
    expect(library.fingerprint).toBe(reference.fingerprint);
  });

  const drawing = completed<CustomPlacement>({
    ...about,
    create(nodes) {
      const salt = Math.random();
      return { replicas: () => ({ nodes: [nodes[Math.floor(((salt + Math.random()) % 1) * 3)]?.id ?? ''] }) };
    },
  });

  it.each([guardedPlacement, seededPlacement])('keep a placement a function of its nodes (%#)', (wrap) => {
    const owners = (count: number, partitions: readonly number[]) => {
      const nodes = Array.from({ length: count }, (_, i) => ({ id: `n${i}`, weight: 1, zone: '', rack: '', host: '' }));
      const placement = wrap(drawing).create(nodes, {});
      return partitions.map((partition) => placement.replicas(partition, 1).nodes[0]);
    };
    const partitions = [...Array(30).keys()];
    expect(new Set(owners(3, partitions)).size).toBe(3);
    expect(owners(3, partitions.toReversed()).reverse()).toEqual(owners(3, partitions));
    expect(owners(4, partitions)).not.toEqual(owners(3, partitions));
  });

  it.each([guardedRebalancer, seededRebalancer])('keep a rebalancer a function of its view (%#)', (wrap) => {
    const whyNone = () => ({ rule: `${performance.now()} ${Math.random()}`, nodes: [] });
    const definition = completed<CustomRebalancer>({
      ...about,
      create: () => Object.freeze({ plan: () => [], whyNone }),
    });
    const rebalancer = wrap(definition).create(undefined, {});
    const read = (nowMs: number) =>
      rebalancer.whyNone?.({ nowMs, replication: 3, nodes: [], partitions: [] })?.rule.split(' ');
    expect(read(250)).toEqual(read(250));
    expect(read(250)?.[0]).toBe('250');
    expect(read(500)?.[1]).not.toBe(read(250)?.[1]);
  });

  balancerConformance(byGlobals);
});

it.each([
  ['copies', {}],
  ['an erasure code', { code: '2+2' }],
])('onDone names the pick that has ended, with %s', async (_, redundancy) => {
  const mismatches: unknown[] = [];
  let ended = 0;
  const balancer: CustomBalancer = {
    ...about,
    create({ nowMs }) {
      const open = new Map<number | undefined, { readonly id: string; readonly atMs: number }>();
      const random = seededStream(1);
      return {
        update() {},
        pick(eligible, _request, pickId) {
          const picked = eligible.reduce((chosen, each) => (random.next() < 0.5 ? each : chosen));
          if (open.has(pickId)) mismatches.push(pickId);
          open.set(pickId, { id: picked.id, atMs: nowMs() });
          return picked;
        },
        onDone({ id }, _outcome, latencyMs, pickId) {
          const pick = open.get(pickId);
          if (pick?.id !== id || Math.abs(nowMs() - pick.atMs - latencyMs) > 1e-6) mismatches.push(pickId);
          ended += 1;
        },
      };
    },
  };
  await play({
    cluster: { data: { count: 6 }, partitions: 16, ...redundancy },
    faults: [{ kind: 'fast-errors', target: 'data-1', at: 0, duration: '400ms', rate: 1 }],
    variants: { only: { balancer } },
  });
  expect(ended).toBeGreaterThan(10);
  expect(mismatches).toEqual([]);
});
