// Other revisions import this path, for `--against`.
export * from './scenario/load.ts';
