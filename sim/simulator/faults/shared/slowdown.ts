import type { Kernel } from '../../kernel/kernel.ts';

/** The longest that a fault holds work up after its end: checks and reports take the node for healthy by then. */
export const MAX_SLOWDOWN_OVERRUN_MS = 1_000;

/** Gives the factor on work of `healthyMs` that begins now. */
export type SlowdownFunction = (healthyMs: number) => number;

/** Returns a slowdown whose factor is capped, so that slowed work ends soon after the fault does. */
export function slowdownUntil(kernel: Kernel, factor: number, endMs: number): SlowdownFunction {
  return (healthyMs) => Math.min(factor, 1 + (endMs + MAX_SLOWDOWN_OVERRUN_MS - kernel.nowMs) / healthyMs);
}
