import { describe, expect, it } from 'vitest';
import { pageStyle } from './style.ts';

/** Relative luminance and contrast after WCAG 2.2. */
function luminance(colour: string): number {
  const channels = channelsOf(colour);
  return 0.2126 * (channels[0] ?? 0) + 0.7152 * (channels[1] ?? 0) + 0.0722 * (channels[2] ?? 0);
}

/** Red, green and blue, linear in light. */
function channelsOf(colour: string): number[] {
  return [1, 3, 5]
    .map((at) => Number.parseInt(colour.slice(at, at + 2), 16) / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4));
}

function contrast(a: string, b: string): number {
  const [dark, light] = [luminance(a), luminance(b)].sort((x, y) => x - y);
  return ((light ?? 0) + 0.05) / ((dark ?? 0) + 0.05);
}

/** What people see who lack one kind of cone, in linear RGB (Machado, Oliveira and Fernandes 2009, severity 1). */
const EYES: Readonly<Record<string, readonly (readonly number[])[]>> = {
  all: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protanopes: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deuteranopes: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritanopes: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
};

const times = (matrix: readonly (readonly number[])[], vector: readonly number[]): number[] =>
  matrix.map((row) => row.reduce((sum, factor, i) => sum + factor * (vector[i] ?? 0), 0));

/** A colour in Oklab (Ottosson 2020), where equal distances look equally large. */
function seen(colour: string, eyes: readonly (readonly number[])[]): number[] {
  const light = times(eyes, channelsOf(colour)).map((c) => Math.min(1, Math.max(0, c)));
  const cones = times(
    [
      [0.4122214708, 0.5363325363, 0.0514459929],
      [0.2119034982, 0.6806995451, 0.1073969566],
      [0.0883024619, 0.2817188376, 0.6299787005],
    ],
    light,
  ).map(Math.cbrt);
  return times(
    [
      [0.2104542553, 0.793617785, -0.0040720468],
      [1.9779984951, -2.428592205, 0.4505937099],
      [0.0259040371, 0.7827717662, -0.808675766],
    ],
    cones,
  );
}

describe('colours', async () => {
  const style = await pageStyle();
  const light = /:root \{([^}]*)\}/.exec(style)?.[1] ?? '';
  const dark = /data-theme="dark"\] \{([^}]*)\}/.exec(style)?.[1] ?? '';

  it.each([
    ['light', light],
    ['dark', dark],
  ])('of six variants stay apart in the %s theme, whoever looks', (_, block) => {
    const colours = [...block.matchAll(/--v[0-5]: (#[0-9a-f]{6})/g)].map(([, value = '']) => value);
    expect(colours).toHaveLength(6);
    for (const [who, eyes] of Object.entries(EYES)) {
      const places = colours.map((colour) => seen(colour, eyes));
      const distances = places.flatMap((one, i) =>
        places.slice(i + 1).map((other) => Math.hypot(...one.map((value, axis) => value - (other[axis] ?? 0)))),
      );
      // Colours side by side are distinguishable from 0.02 on; thin lines need several times that.
      expect(Math.min(...distances), who).toBeGreaterThan(0.08);
    }
  });

  it.each([
    ['light', light],
    ['dark', dark],
  ])('of the %s theme have enough contrast: 4.5 for text, 3 for marks', (_, block) => {
    const colours = new Map(
      [...block.matchAll(/--([a-z0-9]+): (#[0-9a-f]{6})/g)].map(([, name = '', value = '']) => [name, value]),
    );
    const page = colours.get('page') ?? '';
    for (const name of [
      'ink',
      'muted',
      'accent',
      'good',
      'bad',
      'fault',
      'v0',
      'v1',
      'v2',
      'v3',
      'v4',
      'v5',
      'v6',
      'v7',
    ]) {
      expect(contrast(colours.get(name) ?? '', page), name).toBeGreaterThanOrEqual(4.5);
    }
    for (const name of ['base', 'state', 'h8'])
      expect(contrast(colours.get(name) ?? '', page), name).toBeGreaterThanOrEqual(3);
  });
});
