/** The activities that a trial reports as its progress, in order. */
export const TRIAL_PROGRESS_LABELS = [
  'starting',
  'filling the store',
  'playing the traffic',
  'waiting for the cluster to settle',
  'checking the data',
  'moving the data',
  'measuring latency',
  'measuring the throttle',
  'playing a fault’s first seconds',
  'playing a moment as an ordinary run',
] as const;
export type TrialProgressLabel = (typeof TRIAL_PROGRESS_LABELS)[number];
