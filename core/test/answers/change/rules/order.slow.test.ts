/** The expected orders were tried on PD v8.5.0. The priorities follow TiDB's manual on three zones in two cities. */

import { edited, filesOf, threeZones } from '../../../generate/reshape/clusters';
import { base, cluster, ruled, table } from '../table';
import { bundle, configDump, inputFiles, rule } from '../written';

type Texts = Readonly<Record<string, string>>;

const textsOf = (files: ReturnType<typeof filesOf>): Texts =>
  Object.fromEntries(files.map(({ path, text }) => [path, text]));
const after = (today: Texts, edit: string) => textsOf(edited(inputFiles(today), edit));
const replacing = (files: Texts, old: string, text: string) => ({
  ...files,
  'topology.yaml': files['topology.yaml']?.replace(old, text) ?? '',
});
const strict = (files: Texts) =>
  replacing(files, '  pd:\n', '  pd:\n    replication.strictly-match-label: true\n');

// The stores compress already, so two cities need no restart.
const zones = replacing(
  textsOf(filesOf({ ...threeZones, isExplicit: true })),
  '  tikv:\n',
  '  tikv:\n    server.grpc-compression-type: gzip\n',
);
const cities = after(zones, 'layout two-cities');
const led = after(zones, 'leaders zone=z1');
const mirrored = ['config set max-replicas', 'config set isolation-level'];
const nearOnly = (count: number) => `"count":${count},"label_constraints":[{"key":"region","op":"notIn"`;
const fourZones = base.replace(
  'tikv_servers:\n',
  'tikv_servers:\n  - { host: 10.9.9.9, config: { server.labels: { zone: z4, host: h9 } } }\n',
);

table('a change under placement rules', [
  [
    'goes to two cities in stages',
    zones,
    cities,
    [
      '10.0.3.2:20160)" region east',
      'set location-labels',
      nearOnly(3),
      'tiup scale-out',
      '"id":"far"',
      'nothing left',
      'tiup scale-in -N 10.0.3.1:20160,10.0.3.2:20160',
      nearOnly(4),
      'tiup prune',
    ],
    [...mirrored, 'tiup reload'],
  ],
  [
    'keeps the far copy longest on the way back',
    cities,
    zones,
    [
      'stopped rising',
      nearOnly(3),
      'nothing left',
      '"id":"far"}',
      'tiup scale-in',
      '"count":3,"location_labels"',
      'region --delete',
      ...mirrored,
    ],
  ],
  [
    'stages a site with any name and role',
    base,
    ruled([bundle([rule('main', 3, ['z1', 'z2', 'z3']), rule('backup', 1, ['z4'], 'learner')])], fourZones),
    ['"op":"notIn","values":["z4"]', 'tiup scale-out', '"id":"backup"', 'until: ', '"id":"main"'],
  ],
  [
    'suspends the strict match of labels',
    strict(zones),
    strict(cities),
    ['strictly-match-label false', 'store label', 'strictly-match-label true'],
  ],
  [
    'changes the copies by the rules alone',
    led,
    after(led, 'replicas 5'),
    ['placement-rules save'],
    ['config set'],
  ],
  [
    'overrides pd/default while the location labels change',
    led,
    after(led, 'racks 2'),
    ['"override":true', 'config show replication', 'location-labels zone,rack,host', '"id":"default-kept"}'],
    mirrored,
  ],
  [
    'lowers a max-replicas that would keep stores from leaving',
    ruled([rule('default', 5)], cluster({ 'replication.max-replicas': 5 })),
    ruled([rule('default', 3)], cluster({}, 1)),
    ['config set max-replicas 3', 'tiup scale-in'],
  ],
  [
    'refuses a max-replicas that the rules do not follow',
    cities,
    replacing(cities, 'max-replicas: 5', 'max-replicas: 7'),
    ['refused: Placement rules'],
  ],
  [
    'takes the settings that an earlier plan left alone for no drift',
    {
      ...cities,
      'state/config.json': configDump({ 'location-labels': 'region,zone,host', 'isolation-level': 'zone' }),
    },
    after(cities, 'add 2 tikv'),
    ['tiup scale-out'],
    ['Drift', ...mirrored],
  ],
]);

table('the leader priorities of PD', [
  [
    'go to all near members once they have joined',
    zones,
    cities,
    [
      'tiup scale-out',
      'priority pd-1 5',
      'priority pd-2 5',
      ' 5\npd-ctl member leader_priority',
      ' 5\npd-ctl member\n',
    ],
  ],
  [
    'prefer the near city after the zone of the leaders @all',
    cities,
    after(cities, 'leaders zone=z2'),
    ['pd-1 3', 'pd-2 5'],
  ],
  [
    'follow the leaders',
    led,
    after(led, 'leaders zone=z2'),
    ['pd-1 0', 'pd-2 5', 'rollback: pd-ctl member leader_priority pd-1 5'],
  ],
  [
    'follow a moved zone, as the rule does @all',
    led,
    after(led, 'move zone=z1 zone=z9'),
    ['leader_priority', '"op":"in","values":["z9"]'],
  ],
  ['are reset with the rules', led, zones, ['pd-1 0', '"id":"leader"}'], ['pd-2 0']],
  ['stay if nothing changes them', led, after(led, 'add 1 tidb'), ['tiup scale-out'], ['leader_priority']],
  [
    'are set again after the members rejoin',
    led,
    replacing(led, 'global:\n', 'global:\n  enable_tls: true\n'),
    ['tiup tls', 'tiup scale-out', 'pd-1 5'],
  ],
  [
    'are a risk if the places are unknown',
    { 'topology.yaml': zones['topology.yaml'] ?? '' },
    { ...led, 'topology.plan.yaml': 'workload: { data: 1 GB }\n' },
    ['risk: PD’s leader'],
  ],
]);
