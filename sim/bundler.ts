import { type BuildOptions, type BuildResult, build as buildOnce, type SameShape, stop } from 'esbuild';

let restarts = 0;

/**
 * esbuild's `build`, but it survives Ctrl-C. A terminal sends that signal to esbuild's process too, while an
 * interrupted command still needs it to keep its trials and write its report.
 */
export async function build<Options extends BuildOptions>(
  options: SameShape<BuildOptions, Options>,
): Promise<BuildResult<Options>> {
  const restartsBefore = restarts;
  try {
    return await buildOnce<Options>(options);
  } catch (error) {
    // An ordinary build failure has a list of errors. Any other failure suggests that esbuild's process died.
    if (error instanceof Error && 'errors' in error) throw error;
    // Builds that failed together share one restart of esbuild, since a second restart would abort the first retry.
    if (restarts === restartsBefore) {
      restarts += 1;
      await stop();
    }
    return buildOnce<Options>(options);
  }
}
