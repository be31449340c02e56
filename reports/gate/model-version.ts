/**
 * The version of the simulation's model. Raise it if the figures of an unchanged scenario change, unless it has been
 * raised since the last release. Users' baselines then read "not comparable" instead of failing their gates.
 */
export const MODEL_VERSION = 14;

/** The model version that measured a baseline. Baselines of the first model do not store a version. */
export function modelVersionOf({ model = 1 }: { readonly model?: number | undefined }): number {
  return model;
}
