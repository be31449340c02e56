/** The wait before preparing pages. Cached trials finish sooner, and their page may be cached too. */
const DELAY_MS = 1_500;

/** Loads the charts, and builds the playground's code, while the trials run on other threads. */
export async function whilePreparingPages<Result>(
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
