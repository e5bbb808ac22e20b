/** What the reader of scenarios reports, described for the pages. */

import type { Described } from '../../../base/findings/described';
import { type Template, tr } from '../../../base/messages/message';

const scenario = (event: string, rest = '') => `topology: topology.yaml
events:
  - { at: 0 s, fail: zone=z3 }
${event}${rest}`;

const sources = ['Regionwise: schemas/scenario.schema.json'];

const leftOut = tr(
  'Regionwise ignores what it cannot read, so it would simulate another scenario than the one you meant.',
);

/** What only the topology shows. */
export const scriptCodes = {
  noFile: { code: 'scenario/no-topology', severity: 'warning' },
  unknownName: { code: 'scenario/unknown-name', severity: 'error' },
  notDown: { code: 'scenario/heal-without-failure', severity: 'error' },
  overlap: { code: 'scenario/bad-time', severity: 'warning' },
  badSetting: { code: 'scenario/bad-setting', severity: 'error' },
  incomplete: { code: 'scenario/incomplete-operation', severity: 'error' },
} as const;

const cannotRun = tr(
  'The event cannot be simulated as it is written, so the result would not answer your question.',
);

/** `bad` and `good`: an event an hour after the failure. */
function unrunnable(kind: keyof typeof scriptCodes, title: Template, bad: string, good: string): Described {
  const later = (event: string) => scenario(`  - { at: 1 h, ${event} }\n`);
  return {
    ...scriptCodes[kind],
    title,
    why: cannotRun,
    sources,
    example: { bad: later(bad), good: later(good) },
  };
}

const zones = [1, 2, 3];
const topology = `server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers:
${zones.map((zone) => `  - host: 10.0.${zone}.1`).join('\n')}
tidb_servers:
${zones.map((zone) => `  - host: 10.0.${zone}.2`).join('\n')}
tikv_servers:
${zones.map((zone) => `  - { host: 10.0.${zone}.3, config: { server.labels: { zone: z${zone}, host: h${zone} } } }`).join('\n')}
`;

const described: readonly Described[] = [
  unrunnable(
    'noFile',
    tr('A scenario names a topology that is not there'),
    'do: apply, topology: topolgy.yaml',
    'do: apply, topology: topology.yaml',
  ),
  unrunnable(
    'unknownName',
    tr('A store or a domain that the cluster does not have'),
    'fail: zone=z4',
    'fail: zone=z2',
  ),
  unrunnable('notDown', tr('`heal` names something that has not failed'), 'heal: zone=z2', 'heal: zone=z3'),
  unrunnable(
    'overlap',
    tr('An event overlaps another, or comes after the end'),
    'fail: host=h3',
    'fail: host=h2',
  ),
  unrunnable(
    'badSetting',
    tr('A setting that PD refuses'),
    'do: set, config: { store-limt: 30 }',
    'do: set, config: { store-limit: 30 }',
  ),
  unrunnable(
    'incomplete',
    tr('An operation without anything to work on'),
    'do: evictLeader',
    'do: evictLeader, store: 10.0.1.3:20160',
  ),
  {
    code: 'scenario/unknown-key',
    severity: 'error',
    title: tr('A key that scenarios do not have'),
    why: leftOut,
    sources,
    example: { bad: scenario('', 'untill: 6 h\n'), good: scenario('', 'until: 6 h\n') },
  },
  {
    code: 'scenario/wrong-type',
    severity: 'error',
    title: tr('A list, a map or a value where another kind is expected'),
    why: leftOut,
    sources,
    example: { bad: scenario('', 'state: 60 %\n'), good: scenario('', 'state: { fill: 60 % }\n') },
  },
  {
    code: 'scenario/bad-quantity',
    severity: 'error',
    title: tr('A quantity that is not valid or not possible'),
    why: leftOut,
    sources,
    example: {
      bad: scenario('  - { at: 45, heal: zone=z3 }\n'),
      good: scenario('  - { at: 45 min, heal: zone=z3 }\n'),
    },
  },
  {
    code: 'scenario/wrong-dimension',
    severity: 'error',
    title: tr('A quantity of another kind'),
    why: leftOut,
    sources,
    example: { bad: scenario('', 'until: 6 GB\n'), good: scenario('', 'until: 6 h\n') },
  },
  {
    code: 'scenario/bad-value',
    severity: 'error',
    title: tr('A value that is not allowed here'),
    why: leftOut,
    sources,
    example: {
      bad: scenario('  - { at: 1 h, fail: zone=z2, how: crsh }\n'),
      good: scenario('  - { at: 1 h, fail: zone=z2, how: crash }\n'),
    },
  },
];

export const scenarioDescribed: readonly Described[] = described.map((one) => ({
  ...one,
  example: { ...one.example, path: 'zone.scenario.yaml', beside: { 'topology.yaml': topology } },
}));
