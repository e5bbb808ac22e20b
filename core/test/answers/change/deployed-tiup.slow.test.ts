import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { adding, base, beside, configured, table } from './table';
import { inputFiles } from './written';

const printed = (text: string) => text.replace(/- host: .*\n/g, '$&    arch: amd64\n    os: linux\n');

describe('the output of show-config, which names no version', () => {
  const unversioned = base.replace(/^#.*\n/, '');
  const answer = (today: string, clusterVersion?: string) =>
    change(
      { today: inputFiles(today), wanted: inputFiles(base) },
      { language: 'en', ...(clusterVersion && { clusterVersion }) },
    );

  it('equals the deployed file, and the version is named as assumed', () => {
    const planned = answer(printed(unversioned));
    assert.ok(planned.ok);
    assert.deepEqual(planned.result.steps, []);
    assert.match(planned.result.risks.join(), /assumed .*v8\.5\.1/);
  });

  it('gets a ✓ once the version is given', () => {
    const planned = answer(printed(unversioned), 'v8.5.1');
    assert.equal(planned.ok && planned.result.outcome.status, 'ok');
  });

  it('is told from a user’s file, for which the version is asked', () => assert.ok(!answer(unversioned).ok));
});

const withSsh = (type: string, text = base) => `${text}global: { ssh_type: ${type} }\n`;
const afterDeploy = withSsh('none', printed(base));

table('the flag --ssh of a deployment', [
  ['allows a new node', afterDeploy, adding('tidb_servers', 'host: 10.0.1.9'), ['tiup scale-out']],
  [
    'allows a redeployed node',
    afterDeploy,
    base.replace('tidb_servers:\n  - host: 10.0.1.1\n', '$&    deploy_dir: /other\n'),
    ['tiup scale-in', 'tiup scale-out'],
  ],
  ['equals a file that states the platforms', afterDeploy, printed(base), [], ['refused']],
  ['cannot be changed', afterDeploy, withSsh('system'), ['refused', 'global.ssh_type']],
]);

// The steps are those of ticdc-architecture.md in pingcap/docs.
const cdc = (version = 'v8.5.4', first = '') =>
  `${base.replace('v8.5.1', version)}cdc_servers: [{ host: 10.0.1.8${first} }, { host: 10.0.2.8 }]\n`;
const switched = (text = cdc()) => configured('cdc: { newarch: true }', text);
const switchSteps = ['changefeed pause', 'newarch', 'tiup reload -R cdc', 'changefeed resume'];

table('TiCDC’s new architecture', [
  ['is switched on while the changefeeds are paused', cdc(), switched(), switchSteps],
  ['follows the upgrade that brings it', cdc('v8.5.1'), switched(), ['tiup upgrade', ...switchSteps]],
  [
    'is not switched on one node',
    cdc(),
    cdc('v8.5.4', ', config: { newarch: true }'),
    ['refused', 'together'],
  ],
  ['is not switched off', switched(), cdc(), ['refused', 'old one']],
  ['needs its program', cdc('v8.5.1'), switched(cdc('v8.5.1')), ['refused', 'change the program']],
  [
    'needs no pause for the first TiCDC',
    base.replace('v8.5.1', 'v8.5.4'),
    switched(),
    ['cdc_servers'],
    ['pause'],
  ],
]);

const servers = 'pd_servers: [{ host: 10.0.1.1 }]\ntidb_servers: [{ host: 10.0.1.1 }]\n';
const oneZone = `${servers}tikv_servers: [{ host: 10.0.1.11 }, { host: 10.0.1.12 }, { host: 10.0.1.13 }]\n`;
const threeZones = [
  `server_configs: { pd: { replication.location-labels: [zone, host] } }\n${servers}tikv_servers:`,
  ...[1, 2, 3].map(
    (at) => `  - { host: 10.0.${at}.11, config: { server.labels: { zone: z${at}, host: h${at} } } }`,
  ),
].join('\n');
const plan = 'hosts:\n  10.0.1.12: { labels: { zone: west } }\n';

table('a move from one zone to three', [
  [
    'labels the leaving stores without restarting them',
    oneZone,
    threeZones,
    [
      'before: ',
      '10.0.1.12:20160 and 10.0.1.13:20160',
      'zone=z1',
      '10.0.1.12:20160)" zone z1',
      '10.0.1.12:20160)" host 10.0.1.12',
      '10.0.1.13:20160)" zone z1',
      'tiup reload -N 10.0.1.11:20160',
      'location-labels',
    ],
  ],
  [
    'takes a location from the plan file',
    beside({ 'topology.plan.yaml': plan }, oneZone),
    threeZones,
    ['of 10.0.1.13:20160 is', '10.0.1.12:20160)" zone west'],
  ],
]);
