/** This module defines the flags with which `size`, `compare` and `design` take a workload in place of a plan. */

import { type Message, message, tr } from '#core/base';
import type { PlanFlags } from '#core/generate';
import type { Flag, FlagValues } from './command';

export const workloadFlags: readonly Flag[] = [
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('how much data it will hold, one copy with indexes (workload.data)'),
  },
  {
    name: 'innodb-size',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: data and indexes in MySQL (workload.innodbSize)'),
  },
  {
    name: 'export-size',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: an uncompressed export (workload.exportSize)'),
  },
  {
    name: 'size-on-disk',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('in place of --data: TiKV’s total, with 3 replicas (workload.sizeOnDisk)'),
  },
  {
    name: 'qps',
    type: 'text',
    placeholder: 'N',
    about: tr('the peak QPS, such as 40k (workload.qps)'),
  },
  {
    name: 'growth',
    type: 'text',
    placeholder: 'RATE',
    about: tr('of the data: 30% a year, 3%/month, or 5GB/day of one raw copy (workload.growth)'),
  },
  {
    name: 'qps-growth',
    type: 'text',
    placeholder: 'RATE',
    about: tr('of the QPS, which otherwise stays the same (workload.qpsGrowth)'),
  },
  {
    name: 'survive',
    type: 'text',
    placeholder: 'LEVEL',
    about: tr('the loss that it must survive: host, rack, zone or region (default: host)'),
  },
  {
    name: 'set',
    type: 'text',
    repeatable: true,
    placeholder: 'KEY=VALUE',
    about: tr('set any key of the plan, such as workload.reads=90%'),
  },
];

/** Returns the text of each workload flag, by the flag's name. */
export function readWorkloadFlags(flags: FlagValues): PlanFlags {
  const texts = Object.fromEntries(workloadFlags.map(({ name }) => [name, flags.text(name)]));
  return { ...texts, set: flags.has('set') ? flags.all('set') : undefined };
}

/** What to set in place of flags that users try first. */
const settingsByFlag: Readonly<Record<string, string>> = {
  cpu: 'hardware.default.cpu=16',
  cores: 'hardware.default.cpu=16',
  memory: 'hardware.default.memory=64GiB',
  ram: 'hardware.default.memory=64GiB',
  disk: 'hardware.tikv.disk=2TB',
  reads: 'workload.reads=80%',
  writes: 'workload.reads=80%',
  connections: 'workload.connections=2000',
  rows: "'workload.tables=[{name: orders, rows: 1e9, row: 500 B}]'",
  zones: "'sites=[{zone: z1}, {zone: z2}, {zone: z3}]'",
  budget: 'objectives.budget=5000USD/month',
  latency: 'objectives.p99=20ms',
  p99: 'objectives.p99=20ms',
  rto: 'objectives.rto=1min',
  tps: 'workload.qps=20k',
};

/** `design` chooses its machines from a catalogue, and does not read `hardware`. */
const ownMachine = "'catalogue=[{name: own, cpu: 16, memory: 64 GiB, disk: 2 TB}]'";

const advice = {
  set: tr('unknown flag {flag}. Use the key of the plan, as in --set {setting}'),
  tps: tr(
    'unknown flag {flag}. A transaction has several queries, so multiply by their number, as in --set {setting}',
  ),
};

/** Returns the `--set` that the user meant by an unknown flag, or undefined if the plan has no such key. */
export function settingAdvice(command: string, flag: string): Message | undefined {
  const name = flag.replace(/^-+/, '');
  const setting = Object.hasOwn(settingsByFlag, name) ? settingsByFlag[name] : undefined;
  if (setting === undefined) return undefined;
  return message(name === 'tps' ? advice.tps : advice.set, {
    flag,
    setting: command === 'design' && setting.startsWith('hardware.') ? ownMachine : setting,
  });
}
