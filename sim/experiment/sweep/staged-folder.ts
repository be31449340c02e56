import { rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { makeFolder } from '../../files.ts';
import { messageOf, UserError } from '../user-error.ts';

/** A folder of results that replaces an earlier one only when it is complete. */
export class StagedFolder {
  readonly path: string;
  readonly #final: string;
  /** The outermost folder that had to be made for it. */
  readonly #firstMade: string;

  private constructor(path: string, final: string, firstMade: string) {
    this.path = path;
    this.#final = final;
    this.#firstMade = firstMade;
  }

  /** Makes an empty folder beside the place of `name` in `outDir`. @throws UserError if that can't be written */
  static async claim(outDir: string, name: string): Promise<StagedFolder> {
    const path = join(outDir, `.${name}-${process.pid}`);
    try {
      await rm(path, { recursive: true, force: true });
      return new StagedFolder(path, join(outDir, name), (await makeFolder(path)) ?? path);
    } catch (error) {
      throw new UserError(
        `--out: '${outDir}' can't be written (${messageOf(error)}); accepted: a folder that can be written, in ${dirname(outDir)}`,
      );
    }
  }

  /** Deletes the folder, and any parents created for it. */
  async drop(): Promise<void> {
    await rm(this.#firstMade, { recursive: true, force: true });
  }

  /** Moves the folder into place, and returns its path. */
  async publish(): Promise<string> {
    await rm(this.#final, { recursive: true, force: true });
    await rename(this.path, this.#final);
    return this.#final;
  }
}
