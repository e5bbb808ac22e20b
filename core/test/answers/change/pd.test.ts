import { base, beside, cluster, ruled, table, withDisk } from './table';
import { bundle, rule } from './written';

const perZone = ['z1', 'z2', 'z3'].map((zone) => rule(zone, 1, [zone]));
const strict = cluster({ 'replication.strictly-match-label': 'true' });
const other = bundle([rule('own', 1, [], 'learner', 'other')]);
const leaderIn = (zone: string) => [rule(`lead-${zone}`, 1, [zone], 'leader'), rule('default', 2)];
const policy = 'CREATE PLACEMENT POLICY p PRIMARY_REGION="r" REGIONS="r" FOLLOWERS=2;\n';

table('a change of rules and labels', [
  [
    'a bundle leaves the groups that no file defines',
    ruled([bundle([rule('default', 3)])]),
    ruled([bundle(perZone, 5)]),
    ['rule-bundle save --partial', 'rollback: pd-ctl config placement-rules rule-bundle save --partial'],
  ],
  [
    'a dropped group goes, and pd is not touched',
    ruled([bundle(perZone), other]),
    ruled([bundle(perZone)]),
    ['[ {"group_id":"other","id":"own"} ]', 'placement-rules save --in=regionwise-rules.tmp'],
    ['"group_id":"pd"', '/dev/stdin'],
  ],
  [
    'one leader rule replaces another in one request',
    ruled(leaderIn('z1')),
    ruled(leaderIn('z2')),
    ['"id":"lead-z2"', '{"group_id":"pd","id":"lead-z1"} ]', 'placement-rules save'],
  ],
  [
    'pd/default comes back with the deletion of the last rules',
    ruled([bundle(perZone)]),
    base,
    ['"id":"default"', '{"group_id":"pd","id":"z3"} ]', 'placement-rules save'],
  ],
  [
    'a list keeps pd/default',
    ruled([rule('default', 3)]),
    ruled(perZone),
    ['risk: A list of rules is added'],
  ],
  [
    'a first list adds to pd/default too',
    base,
    ruled(perZone),
    ['placement-rules save', 'risk: A list of rules is added'],
  ],
  [
    'a renamed label is deleted before the strict match is on again',
    strict,
    strict.replace(/zone(?=[:,])/g, 'az'),
    [
      'strictly-match-label false',
      'tiup reload -R tikv',
      'location-labels az,host',
      'zone --delete',
      'strictly-match-label true',
    ],
  ],
  ['a dropped label is deleted in PD', withDisk, base, ['tiup reload -R tikv', 'disk --delete']],
  [
    'before v6.5 all labels are written instead',
    withDisk.replace('v8.5.1', 'v6.1.7'),
    base.replace('v8.5.1', 'v6.1.7'),
    ['zone z1 host z1h1 --force'],
    ['--delete'],
  ],
  [
    'rules match both names while a zone is renamed',
    ruled([bundle(perZone)]),
    ruled(
      [bundle([rule('z1', 1, ['east']), ...perZone.slice(1)])],
      base.replaceAll('zone: z1', 'zone: east'),
    ),
    ['"values":["z1","east"]', 'tiup reload -N', '"values":["east"]'],
  ],
  [
    'a dot in the name of a database',
    beside({ 'p.sql': policy }, base.replaceAll('{ zone:', '{ region: r, zone:')),
    beside(
      { 'p.sql': `${policy}ALTER TABLE \`my.shop\`.\`orders\` PLACEMENT POLICY = p;` },
      base.replaceAll('{ zone:', '{ region: r, zone:'),
    ),
    ['ALTER TABLE `my.shop`.`orders` PLACEMENT'],
  ],
]);

const ratios = (first: string, a: number, second: string, b: number) =>
  cluster({ [`schedule.${first}-space-ratio`]: a, [`schedule.${second}-space-ratio`]: b });
const storage = (user: string) => cluster({ 'pd-server.metric-storage': `http://${user}@10.0.0.9:9090` });
const twoSites = {
  'replication-mode.replication-mode': 'dr-auto-sync',
  'replication-mode.dr-auto-sync.label-key': 'zone',
  'replication-mode.dr-auto-sync.primary': 'z1',
  'replication-mode.dr-auto-sync.dr': 'z2',
  'replication-mode.dr-auto-sync.primary-replicas': 2,
  'replication-mode.dr-auto-sync.dr-replicas': 1,
};
const siteRules = [bundle([rule('z1', 2, ['z1']), rule('z2', 1, ['z2'])])];

table('a change of PD’s settings', [
  [
    'both ratios rise',
    base,
    ratios('high', 0.85, 'low', 0.9),
    ['low-space-ratio 0.9', 'high-space-ratio 0.85'],
  ],
  [
    'both ratios fall',
    base,
    ratios('low', 0.6, 'high', 0.5),
    ['high-space-ratio 0.5', 'low-space-ratio 0.6'],
  ],
  ['the ratios cross', base, ratios('low', 0.6, 'high', 0.65), ['refused: ', 'low-space-ratio']],
  [
    'the resource controller',
    base,
    cluster({ 'controller.ltb-max-wait-duration': '47s' }),
    ['pd-ctl resource-manager config controller set ltb-max-wait-duration 47s'],
  ],
  [
    'a boolean of keyspaces',
    base,
    cluster({ 'keyspace.wait-region-split': 'false' }),
    ['refused: pd-ctl cannot'],
  ],
  [
    'an interval out of range',
    base,
    cluster({ 'keyspace.check-region-split-interval': '47s' }),
    ['1ms to 100ms'],
  ],
  [
    'a share out of range',
    base,
    cluster({ 'pd-server.server-memory-limit': 1 }),
    ['refused: PD takes 0 to 0.99'],
  ],
  [
    'a deprecated switch',
    base,
    cluster({ 'schedule.disable-make-up-replica': 'true' }),
    ['refused: ', 'deprecated'],
  ],
  ['the version that PD keeps', base, cluster({ 'cluster-version': '8.5.0' }), ['refused: PD derives']],
  [
    'a timeout of DR auto-sync while the mode is off',
    base,
    cluster({ 'replication-mode.dr-auto-sync.wait-store-timeout': '2m' }),
    ['wait-store-timeout 2m', 'rollback: pd-ctl config set replication-mode dr-auto-sync wait-store-timeout'],
  ],
  [
    'a derived default',
    cluster({ 'schedule.max-merge-region-keys': 1000 }),
    base,
    ['max-merge-region-keys 0'],
  ],
  [
    'a password in an address, with another variable for the old one',
    storage('me:hunter1'),
    storage('me:hunter2'),
    ['{PD_SERVER_METRIC_STORAGE:?}', 'rollback: pd-ctl', '{OLD_PD_SERVER_METRIC_STORAGE:?}'],
    ['hunter', '•'],
  ],
  [
    'DR auto-sync goes on last',
    base,
    ruled(siteRules, cluster(twoSites, 3)),
    [
      'tiup scale-out',
      'placement-rules save',
      'label-key zone',
      'replication-mode dr-auto-sync\n',
      'state sync',
    ],
    ["''"],
  ],
  [
    'DR auto-sync goes off by the mode alone',
    ruled(siteRules, cluster(twoSites)),
    ruled(siteRules),
    ['config set replication-mode majority', 'config show replication-mode'],
    ["''", 'VALUE', 'config set replication-mode dr-auto-sync label-key'],
  ],
  [
    'the sites swap only while they are in sync',
    ruled(siteRules, cluster(twoSites)),
    ruled(siteRules, cluster(twoSites).replace('primary: z1', 'primary: z2').replace('dr: z2', 'dr: z1')),
    ['before: PD’s /pd/api/v1/replication_mode/status has the state sync', 'primary z2', 'state sync'],
  ],
]);
