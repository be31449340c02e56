import inspector from 'node:inspector';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { createWatchdogState, PluginCallGuard, publishWatchdogStateTo } from './call-guard.ts';
import { watchForHang } from './hang-watch.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('lets a call rest at a breakpoint for as long as an inspector is open', () => {
  vi.useFakeTimers();
  const url = vi.spyOn(inspector, 'url').mockReturnValue('ws://127.0.0.1:9229');
  const watchdogState = createWatchdogState();
  const onHang = vi.fn();
  publishWatchdogStateTo(watchdogState);
  onTestFinished(watchForHang(watchdogState, 10_000, onHang));
  new PluginCallGuard('rebalancer', 'mine').run('plan', () => {
    vi.advanceTimersByTime(600_000);
    expect(onHang).not.toHaveBeenCalled();
    url.mockReturnValue(undefined);
    vi.advanceTimersByTime(121_000);
  });
  expect(onHang).toHaveBeenCalledWith('plan', expect.anything());
});
