/** This module defines the flags with which `size`, `compare` and `design` take a workload in place of a plan. */

import { type Message, message, tr } from '#core/base';
import type { PlanFlags } from '#core/generate';
import { dataKindNames, dataMeasures, sizeKinds } from '#core/input';
import type { Flag, FlagValues } from './command';

export const dataKindFlag: Flag = {
  name: 'data-kind',
  type: 'text',
  values: dataKindNames,
  placeholder: 'KIND',
  about: tr(
    'what --data measures: disk (used by all TiKV, with 3 replicas), mysql, export, or raw (one replica before compression; the default)',
  ),
};

export const setFlag: Flag = {
  name: 'set',
  type: 'text',
  repeatable: true,
  placeholder: 'KEY=VALUE',
  about: tr(
    'set a key of the plan file for this run, such as workload.reads=90%; `regionwise help plan` lists the keys',
  ),
};

const peakFlag: Flag = {
  name: 'qps',
  type: 'text',
  placeholder: 'N',
  about: tr('the peak QPS, such as 40k (workload.qps)'),
};

/** `--qps` for the commands that take no other flag of the workload. */
export const qpsFlag: Flag = { ...peakFlag, setsKey: 'workload.qps' };

export const workloadFlags: readonly Flag[] = [
  {
    name: 'data',
    type: 'text',
    placeholder: 'SIZE',
    about: tr('how much data it will hold, with indexes (workload.data)'),
  },
  dataKindFlag,
  ...sizeKinds.slice(1).map(
    (kind): Flag => ({
      name: dataMeasures[kind].flag,
      type: 'text',
      placeholder: 'SIZE',
      about: tr('the same as --data SIZE --data-kind {name} (workload.{kind})', {
        name: dataMeasures[kind].name,
        kind,
      }),
    }),
  ),
  peakFlag,
  {
    name: 'growth',
    type: 'text',
    placeholder: 'RATE',
    about: tr('of the data: 30% a year, 3%/month, or 5GB/day before compression (workload.growth)'),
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
  setFlag,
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
  data: 'workload.data=2TB',
  qps: 'workload.qps=20k',
  growth: 'workload.growth=30%',
  survive: 'objectives.survive=zone',
  tps: 'workload.qps=20k',
};

/** `design` chooses its machines from a catalogue, and does not read `hardware`. */
const ownMachine = "'catalogue=[{name: own, cpu: 16, memory: 64 GiB, disk: 2 TB}]'";

const advice = {
  set: tr('unknown flag {flag}. Use the key of the plan file, as in --set {setting}'),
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
