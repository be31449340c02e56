import { differenceOf } from '../../demand/window-length.ts';
import { type Moment, ratesOf } from '../moment.ts';

/** This module compares moments, to find the window that may stand for one. */

/** A moment needs no window of its own unless its traffic is this much harder than that of one with a window. */
const MIN_EXTRA_TRAFFIC = 1.03;
/** The same for the time that a request spends at the busiest device, which grows with 1 / (1 − utilisation). */
const MIN_EXTRA_WAIT = 1.1;
/** Moments are about equally hard within this factor. Copying is compared no more exactly than that. */
const ALIKE = 1.25;
/** The distance between a moment with copying or missing replicas and one without. */
const DISTURBANCE = 0.1;
/** Reads time out behind a queue of about this length, so shorter queues differ by their share of it. */
const LONG_QUEUE_S = 1;

/** Whether the first moment is at least as hard for clients as the second, in every way. */
export function covers(played: Moment, other: Moment, tolerance = MIN_EXTRA_TRAFFIC): boolean {
  const hasLessIdleTime = 1 - played.utilisation <= MIN_EXTRA_WAIT * (1 - other.utilisation);
  return (
    (played.isDisturbed || !other.isDisturbed) &&
    (played.isDegraded || !other.isDegraded) &&
    (hasLessIdleTime || other.utilisation <= tolerance * played.utilisation) &&
    other.slowdown <= tolerance * played.slowdown &&
    isAtLeast(ratesOf(played.intensity), ratesOf(other.intensity), tolerance) &&
    isAtLeast(Object.values(played.copying), Object.values(other.copying), ALIKE)
  );
}

export function areAlike(a: Moment, b: Moment): boolean {
  return covers(a, b, ALIKE) && covers(b, a, ALIKE);
}

export function coversRates(played: Moment, other: Moment): boolean {
  return isAtLeast(ratesOf(played.intensity), ratesOf(other.intensity), MIN_EXTRA_TRAFFIC);
}

export function haveSameRates(a: Moment, b: Moment): boolean {
  return coversRates(a, b) && coversRates(b, a);
}

/** 0 for equal moments, and about 1 if one has a strain that the other lacks. */
export function distanceOf(a: Moment, b: Moment): number {
  const byRates = differenceOf(a.intensity, b.intensity) / Math.max(a.intensity.perS, b.intensity.perS);
  const byDevices = Math.max(gapOf(a.utilisation, b.utilisation), gapOf(a.slowdown, b.slowdown));
  const byQueue = gapOf(a.copying.queueS, b.copying.queueS, LONG_QUEUE_S);
  const byCopying = Math.max(Math.abs(a.copying.peakShare - b.copying.peakShare), byQueue);
  return Math.max(byRates, byDevices, byCopying) + (a.isDisturbed === b.isDisturbed ? 0 : DISTURBANCE);
}

function gapOf(a: number, b: number, leastScale = 0): number {
  return Math.abs(a - b) / Math.max(a, b, leastScale) || 0;
}

function isAtLeast(these: readonly number[], those: readonly number[], tolerance: number): boolean {
  return those.every((value, i) => value <= tolerance * (these[i] ?? 0));
}
