/** The delay before the page code is preloaded. A batch from the cache ends sooner, and may not need that code. */
const DELAY_MS = 1_500;

/** Awaits the trials, which run on other threads. Meanwhile it preloads the charts and bundles the playground. */
export async function preloadPagesDuringTrials<Result>(
  trials: Promise<Result>,
  playground: { readonly cache?: string } | undefined,
): Promise<Result> {
  let prepared: Promise<unknown> | undefined;
  const timer = setTimeout(() => {
    // Ignore failures here: they surface again when the page is written.
    prepared = Promise.allSettled([
      import('../../reports/page/report.ts'),
      playground &&
        import('../studies/playground/bundle.ts').then(({ sharedBundle }) => sharedBundle(playground.cache)),
    ]);
  }, DELAY_MS);
  const result = await trials.finally(() => clearTimeout(timer));
  await prepared;
  return result;
}
