// Other revisions look for this path, for `--against`.
export * from '../scenario/file/override.ts';
