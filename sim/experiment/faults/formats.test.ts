import { expect, it } from 'vitest';
import { formatNotice } from '../../../reports/answer/notices.ts';
import { detectFailureLogFormat, FAILURE_LOG_PARSERS } from './formats.ts';

const read = (text: string) =>
  FAILURE_LOG_PARSERS[detectFailureLogFormat(text)](text).map(
    ({ node, startMs, endMs }) => `${node} ${startMs} ${endMs}`,
  );

it.each([
  ['events', 'node,time,event_type\na,1,fault_start\nb,2,fault_start\na,5,fault_end'],
  ['states, newest first', 'Timestamp;Host;State\n5;a;Ready\n3;a;DOWN\n2;b;NotReady\n1;a;down\n0;b;up'],
  ['states with durations', 'node,time,event,duration\na,1,Down,4 ms\nb,2,Down,\na,5,Up,9 h'],
  ['outages with a remedy', 'node,start,duration,action\na,1,4 ms,cleaned up\nb,2,,none'],
  ['lines without a header, whose cause could be a title', 'a,1,5,disk\nb,2,,drive'],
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

function noted(text: string) {
  const notes: string[] = [];
  return { failures: FAILURE_LOG_PARSERS.csv(text, (more) => notes.push(...more.map(formatNotice))), notes };
}

it.each([
  'NodeName|TimeStart|TimeEnd|State|Reason|User\n|2025-01-01T00:00:00|Unknown||Cluster Registered TRES|\n' +
    'a|2025-02-03T23:00:00|2025-02-04T00:25:00|DOWN*|fan|root',
  'Host,Start (DD/MM/YYYY),End (DD/MM/YYYY),Note\na,03/02/2025 23:00,04/02/2025 00:25,fan',
  'Time,Recovery time,Status,Host,Problem\n2025-02-03 11:00:00 PM,2025-02-04 12:25:00 AM,RESOLVED,a,fan',
  'date,from,to,server,issue\n2025-02-03,23:00,00:25,a,fan',
  'Start date,Start time,End date,End time,host,cause\n2025-02-03,23:00,2025-02-04,00:25,a,fan',
  'Number,Opened,Resolved,Server,Short description\nI1,2025-02-03 23:00,2025-02-04 00:25,a,fan',
  'node,start,end,duration,cause\na,2025-02-03 23:00,,0-01:25:00,fan',
  'node,start,end,state,cause\na,2025-02-01,2025-02-03,UP,\na,2025-02-03 23:00,2025-02-04 00:25,DOWN,fan',
  'node,start,Duration (hh:mm),cause\na,2025-02-03 23:00,1:25,fan\nTotal,,1h 25m,',
  'node,start,end,duration,cause\na,2025-02-03 23:00,2025-02-04 00:25,1.4 h,fan',
])('reads all of %j', (text) => {
  const startMs = Date.UTC(2025, 1, 3, 23);
  expect(noted(text)).toEqual({
    failures: [{ node: 'a', startMs, endMs: startMs + 5_100_000, cause: 'fan' }],
    notes: [],
  });
});

it.each([
  ['a.example.org b.example.org', ['a.example.org', 'b.example.org']],
  ['ant, bee and cat', ['ant', 'bee', 'cat']],
  ['s[08-10,12],t1', ['s08', 's09', 's10', 's12', 't1']],
  ['osd.1,2', ['osd.1', 'osd.2']],
  ['rack1 node3', ['rack1 node3']],
  ['[::1]:9100', ['[::1]:9100']],
])('finds the machines in %j', (cell, names) => {
  expect(noted(`node,start,end\n"${cell}",1,2`).failures.map(({ node }) => node)).toEqual(names);
});

it.each([
  ['1M 2d 3h', 771],
  ['1,5', 1.5],
])('reads the duration %j', (duration, hours) => {
  expect(read(`node;start;duration (h)\na;0;${duration}`)).toEqual([`a 0 ${hours * 3_600_000}`]);
});

it.each([
  ['Start (UTC+2),End (UTC)', '2025-02-03 10:00,2025-02-03 09:00'],
  ['Start (GMT-05:30),End', '2025-02-03 2:30 AM,2025-02-03 03:30:00'],
  ['Start,End [+0100]', '03.02.2025 09:00,03.02.2025 10:00'],
  ['Start (UTC+2),End', '2025-02-03T08:00Z,2025-02-03 04:00-05:00'],
  ['Date (UTC+9),Start,End', '2025-02-03,17:00,18:00'],
  ['Start (CET),End (UTC+2)', '1738569600,1738573200'],
])('reads times in the zones of the titles %s', (titles, cells) => {
  const [startMs, endMs] = [8, 9].map((hour) => Date.UTC(2025, 1, 3, hour));
  expect(noted(`node,${titles}\na,${cells}`)).toMatchObject({ failures: [{ startMs, endMs }], notes: [] });
});

it.each(['Start (CST),End (UTC)', 'Start (local time),End (PST)'])('does not guess the offset between %s', (titles) => {
  expect(() => read(`node,${titles}\na,2025-02-03 10:00,2025-02-03 19:00`)).toThrow('an offset in each title');
});

it('keeps the disk of a host, but no other device', () => {
  const { failures } = noted('host,device,start,end\na,/dev/sdb,1,2\na,eth0,3,4');
  expect(failures.map(({ disk }) => disk)).toEqual(['/dev/sdb', undefined]);
  expect(noted('host,osd,start,end\na,sdb,1,2').failures).toMatchObject([{ node: 'a', disk: 'sdb' }]);
});

it.each([
  ['node,start,end,Severity,id\na,1,2,low,7', 'these columns are not used: Severity'],
  ['node,start,end,State\na,1,2,DRAIN', 'whatever their State: DRAIN'],
  ['node,start,end,State\na,1,,resolved', 'lost for good'],
  ['node,start,end\nant bee,1,2', "separate several with commas: 'ant bee'"],
  ['node,time,event\na,1,up\nb,2,down', 'without a start are left out: a'],
  ['node,start,end,cause\na,1,,reboot\nb,2,,disk', 'is temporary: a'],
  ['node,date,duration\na,2025-02-03,1h\nb,2025-02-03,1h\nc,2025-02-04,1h', 'or last no time: b'],
  ['node,start,end\na,2025-02-03,2025-02-03', 'or last no time: a'],
  ['node,start,end,duration\na,2025-02-03 10:00,2025-02-06 10:00,20 min', 'end and duration disagree'],
  ['node,start,end\na,2025-02-03 10:00+02:00,2025-02-03 11:00', "read as UTC: '2025-02-03 11:00'"],
  ['node,start (Europe/Berlin),end\na,2025-03-30 01:00,2025-03-30 04:00', 'summer time'],
])('names what it does not use of %j', (text, note) => {
  expect(noted(text).notes).toEqual([expect.stringContaining(note)]);
});

it.each([
  'a,46082.4167,46082.5\nb,46085.25,46086',
  'a,46082.4167,46082.5',
  'a,202405130815,202405130940',
  'a,240513,240514\nb,240601,240603',
])('refuses numbers that may be dates, unless the header gives their unit: %j', (rows) => {
  expect(() => noted(`node,start,end\n${rows}`)).toThrow('which may be dates or ms; accepted: dates such as');
  expect(noted(`node,start (ms),end (ms)\n${rows}`).failures[0]?.startMs).toBe(Number(rows.split(',')[1]));
});

it.each(['a,60000,90000', 'a,60000,90000\nb,120000,150000', 'a,20240513,20240514\nb,20240601,20240603'])(
  'reads plain ms and dates without separators: %j',
  (rows) => expect(noted(`node,start,end\n${rows}`).notes).toEqual([]),
);
