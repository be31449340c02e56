import { expect, it } from 'vitest';
import { parseOutageTable } from './outage-table.ts';

const read = (...lines: string[]) => parseOutageTable(lines.join('\n')).map(({ node, endMs }) => `${node} ${endMs}`);

it('leaves out the problems of a monitor that are no outages', () => {
  expect(
    read(
      'Severity,Time,Recovery time,Status,Host,Problem',
      'Warning,1,,PROBLEM,a,Fan speed is in warning state',
      'Average,1,,PROBLEM,b,High memory utilization (>90% for 5m)',
      'High,1,9,RESOLVED,c,Unavailable by ICMP ping',
      'Warning,1,9,RESOLVED,d,High ICMP ping loss',
      'Warning,1,9,RESOLVED,e,Host is down after high temperature',
    ),
  ).toEqual(['c 9', 'e 9']);
});

it('does not let the end of an alert end an outage', () => {
  expect(
    read(
      'instance,time,status,alertname',
      'a,1,firing,NodeFilesystemAlmostOutOfSpace',
      'a,2,firing,InstanceDown',
      'a,3,resolved,HostHighCpuLoad',
      'a,5,resolved,InstanceDown',
    ),
  ).toEqual(['a 5']);
});

it('takes a fan or the memory for the cause of an outage in a list of tickets', () => {
  expect(read('node,start,end,problem,priority', 'a,1,5,fan,low', 'b,1,7,bad memory,high')).toEqual(['a 5', 'b 7']);
});

it('leaves out a critical alert that is no outage', () => {
  const lines = ['a,1,5,critical,NodeDown', 'b,1,5,critical,CephOSDNearFull'];
  expect(read('instance,startsAt,endsAt,severity,alertname', ...lines)).toEqual(['a 5']);
});

it('keeps planned work, whatever its level', () => {
  expect(read('node,start,end,cause,level', 'a,1,5,memory replaced,info', 'b,1,7,PSU failed,critical')).toHaveLength(2);
});

it('keeps outages and drops mere warnings in a file with priorities', () => {
  expect(read('host,start,end,priority,title', 'a,1,5,P1,no power', 'b,1,,P4,certificate expires')).toEqual(['a 5']);
});

it('refuses a file of nothing but alerts', () => {
  expect(() => read('host,start,end,severity,summary', 'a,1,5,warning,Clock is off')).toThrow('not outages');
});
