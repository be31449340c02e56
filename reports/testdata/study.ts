import { textNotices } from '../../sim/notices/notice.ts';
import { line } from '../answer/lines.ts';
import type { StudyReport } from '../answer/study.ts';

/** A made-up study with every part that a page can show. `name` stands wherever a user's text may. */
export function sampleStudy(name = 'host05'): StudyReport {
  const disks = Array.from({ length: 24 }, (_, i) => {
    const before = 0.55 + ((i * 7) % 10) / 50;
    const isLost = i >= 16 && i < 20;
    const host = isLost ? name : `host0${1 + Math.floor(i / 4)}`;
    return { name: `osd.${i}`, host, before, after: isLost ? null : before + 0.1 + ((i * 3) % 5) / 30 };
  });
  return {
    subject: '24 disks on 6 hosts',
    question: `What is the effect of losing ${name}?`,
    headline: 'The data does not fit: osd.1 would reach 96 %, and Ceph stops at 90 %',
    lines: [line('moves', `with enough room, the repair of ${name} takes 14.5 h`)],
    notices: [...textNotices(['Two pools are left out'], 'decisive'), ...textNotices(['Rates are assumed'], 'detail')],
    keyFigures: [
      { label: 'Fullest disk', value: '96 %', note: name, isBad: true },
      { label: 'Data to move', value: '19.8 TB' },
    ],
    ranking: {
      title: 'Time to repair',
      note: 'lower is better',
      unit: 's',
      rows: [{ name, bySeed: [4, 5, null], value: '4.5 s', colour: 0, isBest: true }],
    },
    disks: [{ title: `Without ${name}`, limit: 0.9, disks }],
    table: { head: ['pool', 'data to move'], rows: [[name, '19.8 TB']] },
    more: ['212 PGs are degraded meanwhile'],
    details: [{ title: 'The fullest disks', head: ['disk', 'host'], rows: [['osd.1', name]] }],
    steps: [{ title: 'To run the plan', lines: [`sh ${name}.sh`] }],
    command: `evenkeel what-if --lose ${name}`,
  };
}
