import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { sharedData } from '../../testdata/shared-data.ts';
import { parseProfile, profileFile, serializeProfile } from './profile-file.ts';

const committed = [
  { name: 'nasa-web-day', trace: 'nasa-http-1995-08-01/nasa_19950801_pseudonymised.clf.log.gz' },
  { name: 'cloudphysics-vm', trace: 'cloudphysics/cloudPhysicsIO.csv.gz' },
  { name: 'mooncake-conversation', trace: 'mooncake-conversation/conversation_trace.jsonl.gz' },
] as const;

const textOf = (name: string) => readFileSync(`scenarios/profiles/${name}.json`, 'utf8');

describe.each(committed)('the profile $name', ({ name, trace }) => {
  it('is the fit of its trace, byte for byte (npm run generate -- profiles)', async (context) => {
    const { source, licence } = parseProfile(textOf(name), name).provenance;
    const { profile: fitted } = await profileFile(sharedData(context, trace), { name, source, licence });
    await expect(serializeProfile(fitted)).toMatchFileSnapshot(`../../../scenarios/profiles/${name}.json`);
  });
});
