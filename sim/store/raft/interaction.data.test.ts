import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { needsShared } from '../../testdata/shared-data.ts';
import { parseTranscript, withoutLogLines } from './testdata/transcript.ts';
import { Stage } from './testdata/transcript-player.ts';

const folder = needsShared('external/etcd-raft/testdata');

/**
 * With every line of output but the logger's: what is written, sent, committed and applied, in order.
 *
 * Left out, since they don't apply: the `joint_` transcripts and `confchange_disable_validation`, which enter joint
 * configurations; `update`, a change that changes no member; and `zero`, an id that stands for no member here.
 * `confchange_v1_remove_leader` plays with `stepDownOnRemoval` off, which is on as shipped.
 */
const transcripts = [
  'campaign',
  'checkquorum',
  'confchange_v1_add_single',
  'confchange_v1_remove_leader',
  'lagging_commit',
  'prevote',
  'probe_and_replicate',
  'replicate_pause',
  'single_node',
  'slow_follower_after_compaction',
  'snapshot_succeed_via_app_resp',
];

describe("the core does what etcd's raft does", () => {
  for (const name of transcripts) {
    it(name, () => {
      const blocks = parseTranscript(readFileSync(`${folder}/${name}.txt`, 'utf8'));
      expect(blocks.length).toBeGreaterThan(2);
      const stage = new Stage();
      for (const [position, block] of blocks.entries()) {
        const where = `block ${position + 1} of ${blocks.length}: ${block.command} ${block.words.join(' ')}`;
        expect(withoutLogLines(stage.play(block)), where).toEqual(withoutLogLines(block.expected));
      }
    });
  }
});
