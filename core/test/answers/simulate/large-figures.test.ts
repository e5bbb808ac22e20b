import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { simulate } from '#core/commands/simulate';
import { simulateKeyFigures, wordedFigure } from '#core/present';
import { screenOf } from './screen';

const zones = [1, 2, 3];
const servers = (host: number) => zones.map((zone) => `{ host: 10.0.${zone}.${host} }`).join(', ');
const stores = zones.flatMap((zone) =>
  [1, 2].map(
    (n) => `{ host: 10.0.${zone}.${n}, config: { server.labels: { zone: z${zone}, host: h${zone}${n} } } }`,
  ),
);
/** Two stores in each of three zones. PD and TiDB have no labels, so their zones are guessed. */
const six = `server_configs: { pd: { replication.location-labels: [zone, host] } }
pd_servers: [${servers(8)}]\ntidb_servers: [${servers(9)}]\ntikv_servers: [${stores.join(', ')}]\n`;
const withTiflash = (count: number) =>
  `${six}tiflash_servers: [${zones.slice(0, count).map((zone) => `{ host: 10.0.${zone}.7 }`)}]\n`;
const onS3 = ['topology.yaml', 'topology.plan.yaml'].map((name) =>
  readFileSync(`samples/disaggregated/${name}`, 'utf8'),
);

function simulated([text = '', plan = '']: readonly string[], fail: string) {
  const files = [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ];
  const answer = simulate(files, { fail, seed: 1, language: 'en' });
  assert.ok(answer.ok);
  const figures = simulateKeyFigures(answer.result).map((figure) => {
    const { id, value, note, status, assumedKeys } = wordedFigure(figure, 'en');
    return [id, value, note, status, assumedKeys].filter(Boolean).join(' | ');
  });
  return { result: answer.result, figures };
}

describe('the large figures of a simulation', () => {
  const filled = 'workload: { sizeOnDisk: 360 GB }\nhardware: { tikv: { disk: 100 GB } }';
  for (const [files, fail, index, wanted, tier = ''] of [
    // Half of the Regions have their replica of z1 on h11.
    [[six], 'zone=z2,host=h11', 0, /^offline \| 50 % \| it has no quorum \| failed$/],
    [[six], 'zone=z2', 1, /^lost-data \| none \| TiKV keeps a majority \| ok$/, ' @all'],
    [[six], 'zone=z2', 2, /^repair \| [\d.]+ h \| assuming [\d.]+ TB \| workload\.sizeOnDisk$/, ' @all'],
    // Four disks take 15 GB each, until PD stops at 75 %. That is half of the 120 GB that were lost.
    [[six, filled], 'zone=z2', 2, /^repair \| 5[0-2] % \| after /],
    [[withTiflash(2)], 'machine=10.0.1.7', 0, /^tiflash \| go on \| 1 of 2 TiFlash left$/],
    [[withTiflash(1)], 'zone=z1', 3, /^tiflash \| fail \| 0 of 1 TiFlash left \| warning$/],
    [onS3, 'machine=10.7.0.31', 0, /^tiflash \| go on \| 1 of 2 Write Nodes left$/],
    [onS3, 's3', 0, /^tiflash \| fail \| no node reaches S3 \| warning$/],
  ] as const)
    it(`after ${fail} has ${wanted.source}${tier}`, () =>
      assert.match(simulated(files, fail).figures[index] ?? '', wanted));
});

describe('a lost TiFlash node', () => {
  for (const [files, fail, wanted] of [
    [[withTiflash(1)], 'machine=10.0.1.7', /No TiFlash is left to run analytical queries/],
    [[withTiflash(2)], 'machine=10.0.1.7', /Analytical queries go on, because another TiFlash/],
    [onS3, 'machine=10.7.0.31', /Analytical queries should go on, because another Write Node/],
    [onS3, 'machine=10.7.0.31,machine=10.7.0.32', /need a Write Node for each Region/],
    [onS3, 'machine=10.7.0.41', /No Compute Node is left/],
  ] as const)
    it(`says in the reason and the steps: ${wanted.source}`, () => {
      const { result } = simulated(files, fail);
      const { reason } = screenOf(result, 'first', 'en');
      assert.match(reason.map(({ text }) => text).join(), wanted);
      assert.match(result.steps[1]?.sentence ?? '', wanted);
      assert.doesNotMatch(result.steps.map(({ sentence }) => sentence).join(), /lack a replica/);
    });

  it('leaves no other store to take its data, if it is the only one', () =>
    assert.doesNotMatch(
      JSON.stringify(simulated([withTiflash(1)], 'machine=10.0.1.7').result.verdict.next),
      /other stores have room/,
    ));
});
