import { FAULTS } from './faults.ts';
import { AFFINITY } from './keys.ts';
import { LOAD } from './load.ts';
import { MEMBERS } from './members.ts';
import { EVEN_SHARES, WEIGHTS } from './shares.ts';
import { BALANCER_STARTS } from './starts.ts';
import { LOCALITY } from './zones.ts';

export const BALANCER_TRAITS = {
  starts: BALANCER_STARTS,
  groups: [EVEN_SHARES, WEIGHTS, LOAD, FAULTS, MEMBERS, AFFINITY, LOCALITY],
};
