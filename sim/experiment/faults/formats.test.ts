import { expect, it } from 'vitest';
import { FAILURE_FORMATS, formatOf } from './formats.ts';

const read = (text: string) =>
  FAILURE_FORMATS[formatOf(text)](text).map(({ node, startMs, endMs }) => `${node} ${startMs} ${endMs}`);

it.each([
  ['events', 'node,time,event_type\na,1,fault_start\nb,2,fault_start\na,5,fault_end'],
  ['states, newest first', 'Timestamp;Host;State\n5;a;Ready\n3;a;DOWN\n2;b;NotReady\n1;a;down\n0;b;up'],
  ['states with durations', 'node,time,event,duration\na,1,Down,4 ms\nb,2,Down,\na,5,Up,9 h'],
  ['outages with a remedy', 'node,start,duration,action\na,1,4 ms,cleaned up\nb,2,,none'],
  ['incidents', 'node,time,event\na,1,triggered\nb,2,opened\na,5,closed'],
  ['repeated alerts', 'instance,startsAt,endsAt,status\na,1,,firing\na,1,5,resolved\nb,2,,firing'],
  ['overlapping faults', 'node,time,event,cause\na,1,start,fan\na,2,start,psu\nb,2,start,\na,3,end,fan\na,5,end,psu'],
  [
    'a JSON list',
    '[\n{"node":"a","start":1,"end":5,"cause":"a \\"}\\"\\n"},{"node":"b","start":2,"end":null}\n]\ndone',
  ],
  ['a wrapped list', '{"data":[{"labels":{"instance":"a"},"startsAt":1,"endsAt":5},{"instance":"b","startsAt":2}]}'],
  [
    'JSON lines',
    '{"host":"a","ts":1,"status":"firing"}\n{"host":"b","ts":2,"status":"firing"}\n' +
      '{"host":"a","ts":5,"status":"resolved"}',
  ],
])('reads outages from %s', (_, text) => {
  expect(read(text)).toEqual(['a 1 5', 'b 2 null']);
});

it('takes the OSD of a line that also names its host', () => {
  expect(read('host,osd,start,end\na,5,1,2\nb,,3,4')).toEqual(['osd.5 1 2', 'b 3 4']);
});

it.each([
  ['node,time,event\na,1,stop', "line 2: event: found 'stop'; accepted: down and up"],
  ['node,time,event\na,1,crashed\na,5,started', "'started', which may begin or end an outage"],
  ['node,start,back,type\na,1,5,crash', 'has no column end or duration (found back)'],
  ['node,time,event\na,1.5,down', 'has times without a unit'],
  ['[{"node":"a","start":1},{"start":2}]', 'JSON entry 2: node: found nothing'],
  ['[{"who":"a","when":1}]', 'has no known JSON field (found who, when)'],
  ['[{"node":"a",', 'is not valid JSON'],
])('refuses %j', (text, complaint) => {
  expect(() => read(text)).toThrow(complaint);
});
