/** Tests that install packages or start real processes, which the plain test run leaves out. */
export default {
  test: { include: ['sim/**/*.suite.ts'], testTimeout: 600_000, hookTimeout: 600_000, fileParallelism: false, maxConcurrency: 2 },
};
