import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { didYouMean } from '../../base/names.ts';
import { readText } from '../../input/read-text.ts';
import { HOME } from '../../installation.ts';
import { readTrace, type TraceReadOptions } from '../trace/read-trace.ts';
import { TrafficError } from '../traffic-error.ts';
import { fitProfile, type ProfileLabel } from './fit.ts';
import { type Profile, profileSchema } from './schema.ts';

/** Folder of the profiles that have a name, relative to the project's root. */
const PROFILE_FOLDER = 'scenarios/profiles';

/** How a profile is made. A missing source or licence is recorded as 'not stated'. */
export interface ProfileOptions extends TraceReadOptions, Partial<ProfileLabel> {}

/**
 * Reads a trace and fits a profile to it.
 *
 * @throws TrafficError if the trace can't be read
 */
export async function profileFile(path: string, options: ProfileOptions = {}) {
  const trace = await readTrace(path, options);
  const profile = fitProfile(trace, {
    name: options.name ?? basename(path).replace(/\..*$/, ''),
    source: options.source ?? 'not stated',
    licence: options.licence ?? 'not stated',
    date: options.date,
  });
  return { profile, notices: trace.origin.notices };
}

/** Formats a profile as the text of its file, with one line for each field and each class. */
export function serializeProfile(profile: Profile): string {
  const { classes, check, ...rest } = profile;
  const fields = Object.entries(rest).map(([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)}`);
  const rows = classes.map((row) => `    ${JSON.stringify(row)}`).join(',\n');
  return `{\n${fields.join(',\n')},\n  "classes": [\n${rows}\n  ],\n  "check": ${JSON.stringify(check)}\n}\n`;
}

/** Path of a profile, from its path or its name in `scenarios/profiles`: the project's, or else evenkeel's own. */
export function profilePath(nameOrPath: string, root: string): string {
  if (isPath(nameOrPath)) return nameOrPath;
  const path = `${PROFILE_FOLDER}/${nameOrPath}.json`;
  return existsSync(resolve(root, path)) ? path : resolve(HOME, path);
}

function isPath(nameOrPath: string): boolean {
  return nameOrPath.includes('/') || nameOrPath.endsWith('.json');
}

/**
 * Loads a profile by its name in `scenarios/profiles`, or by a path (it has a slash or ends in `.json`).
 *
 * @throws TrafficError if there is none, or its content is no profile
 */
export async function loadProfile(nameOrPath: string, root = '.'): Promise<Profile> {
  const path = profilePath(nameOrPath, root);
  let text: string;
  try {
    text = await readText(resolve(root, path));
  } catch (error) {
    const message = isPath(nameOrPath)
      ? `profile ${path} cannot be read`
      : await unknownProfileMessage(nameOrPath, root);
    throw new TrafficError(message, { cause: error });
  }
  return parseProfile(text, path);
}

/** Checks the text of a profile's file. @throws TrafficError naming the path, the field, and what is accepted */
export function parseProfile(text: string, path: string): Profile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new TrafficError(`profile ${path} is not valid JSON`, { cause: error });
  }
  const parsed = profileSchema.safeParse(value);
  if (parsed.success) return parsed.data;
  const issue = parsed.error.issues[0];
  throw new TrafficError(`profile ${path}: ${issue?.path.join('.')}: ${issue?.message}`);
}

async function unknownProfileMessage(name: string, root: string): Promise<string> {
  const files = (
    await Promise.all([root, HOME].map((each) => readdir(resolve(each, PROFILE_FOLDER)).catch(() => [])))
  ).flat();
  const names = files.filter((file) => file.endsWith('.json')).map((file) => basename(file, '.json'));
  const sorted = [...new Set(names)].sort();
  return `profile ${name} is unknown${didYouMean(name, sorted)}; accepted: ${sorted.join(', ')}, or a path`;
}
