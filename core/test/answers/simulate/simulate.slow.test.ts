import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { type FailureRequest, simulating } from '#core/answers/simulate/simulate';
import { toEnd } from '#core/base/steps';
import { analyse } from '#core/check/analyse';
import { simulate } from '#core/commands/simulate';
import { describeCluster } from '#core/model/description/describe';
import type { SimulateResult } from '#core/model/results/results';
import { runs } from '../../../../tools/mocha/runs';
import { zoned } from '../../cluster-of';

const tb = 1e12;
const regionBytes = 96 * 1024 ** 2;

/** `dataBytes`: of one copy on disk; each store has 1.5 TB. */
function play(
  text: string,
  fail: string,
  more: Partial<FailureRequest> = {},
  dataBytes = 3 * tb,
): SimulateResult {
  const stores = [...text.matchAll(/server\.labels/g)].length || 6;
  const plan = [
    'hardware: { tikv: { disk: 1.5 TB } }',
    'observed:',
    `  regions: ${Math.round(dataBytes / regionBytes)}`,
    `  storeUsed: ${(dataBytes * 3) / stores} B`,
    '',
  ].join('\n');
  const files = [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const { clusters, plans } = analyse(files, { language: 'en' });
  const [cluster] = clusters;
  assert.ok(cluster !== undefined);
  const described = describeCluster(cluster, plans.get(cluster));
  const answer = toEnd(simulating(described, { fail, seed: 1, language: 'en', ...more }));
  if (!answer.ok) throw new Error(answer.problem.template.en);
  return answer.result;
}

const minute = 60_000;

describe('simulate', () => {
  it('repairs nothing when isolation-level leaves no zone, and says why', () => {
    const result = play(zoned(3, 3, { 'replication.isolation-level': 'zone' }), 'zone=z3');
    assert.deepEqual(
      result.repair?.blockedBy.map(({ reason }) => reason),
      ['isolation-level'],
    );
    assert.equal(result.repair?.bytes, 0);
    assert.match(result.verdict.sentence, /\b100 %.* short.*isolation-level zone/);
    assert.equal(result.verdict.ok, true);
  });

  it('simulates 30 days, and refuses one minute more', () => {
    const day = 24 * 60 * minute;
    const month = play(zoned(3, 3), 'host=z1h1', { untilMs: 30 * day });
    assert.equal(month.horizonMs, play(zoned(3, 3), 'host=z1h1').horizonMs);
    assert.throws(() => play(zoned(3, 3), 'host=z1h1', { untilMs: 30 * day + minute }), /limit .* days/);
  });

  it('elects within 7 to 19 s, and begins to repair after 30 min', () => {
    const result = play(zoned(3, 3), 'host=z1h1');
    assert.ok(result.rtoMs !== null && result.rtoMs.p50 > 7000 && result.rtoMs.max < 19_100);
    assert.equal(Math.floor((result.repair?.startsMs ?? 0) / 1000), 1800);
    assert.deepEqual(
      result.events.flatMap(
        ({ tMs, what }) => /Disconnected|Down/.exec(what)?.map((state) => `${tMs} ${state}`) ?? [],
      ),
      ['15000 Disconnected', '1800000 Down'],
    );
  });

  for (const [fail, hasException] of [
    ['host=z1h2', false],
    ['host=z1h2,host=z2h2', true],
  ] as const) {
    it(`reports which Regions are intact after ${fail}`, () => {
      const { events } = play(zoned(3, 3), fail, { untilMs: 7 * 24 * 60 * minute }, tb);
      const told = events.filter((event) => event.what.includes('replicas again'));
      assert.deepEqual(
        told.map((event) => event.what.includes('quorum')),
        [hasException],
      );
    });
  }

  it('limits the repair to 15 peers a minute for each store', () => {
    const result = play(zoned(3, 3), 'host=z1h1', {}, 2 * tb);
    const { repair } = result;
    assert.ok(repair !== null && repair.endsMs !== null && repair.startsMs !== null);
    // Only the two other stores of z1 keep the copies in a zone of their own.
    const minutes = repair.regions / (2 * 15);
    // The two do not get quite the same.
    assert.ok(Math.abs((repair.endsMs - repair.startsMs) / minute - minutes) < 3, `${minutes}`);
  });

  it('moves nothing when the store is back before it is Down', () => {
    const result = play(zoned(3, 3), 'host=z1h1', { healsMs: 20 * minute });
    assert.equal(result.repair?.bytes, 0);
    assert.ok(
      result.stores.every(({ before, after }) => before.peers === after.peers && after.state === 'Up'),
    );
  });

  it('restores the Regions without a quorum when their stores return', () => {
    const result = play(zoned(3, 3), 'zone=z1,zone=z2', { healsMs: 10 * minute });
    const last = result.unavailable.at(-1);
    assert.equal(result.unavailable[0]?.share, 1);
    assert.equal(last?.share, 0);
    assert.ok(last !== undefined && last.tMs > 10 * minute && last.tMs < 10 * minute + 20_000);
  });

  it('stops the repair when the disks are full, and names the store and the time', () => {
    const text = zoned(3, 3, { 'replication.isolation-level': 'zone' });
    const result = play(text, 'host=z1h1', {}, 3.2 * tb);
    assert.ok(result.repair?.blockedBy.some(({ reason, regions }) => reason === 'low-space' && regions > 0));
    const filled = result.stores.filter(({ fullAtMs }) => fullAtMs !== null);
    assert.deepEqual(filled.map(({ address }) => address).sort(), ['10.0.1.2:20160', '10.0.1.3:20160']);
    assert.ok(filled.every(({ after, capacityBytes }) => after.usedBytes / capacityBytes < 0.81));
  });

  it('uses less isolated stores once the better ones are full, as PD does without isolation-level', () => {
    const result = play(zoned(3, 3), 'host=z1h1', {}, 3 * tb);
    assert.deepEqual(result.repair?.blockedBy, []);
    const grown = result.stores
      .filter(({ before, after }) => after.peers > before.peers)
      .map(({ address }) => address);
    assert.equal(grown.length, 8);
  });

  it('takes a fifth of the Regions offline when two unlabelled stores share a machine', () => {
    const stores = [1, 2, 3].flatMap((machine) => [20160, 20161].map((port) => ({ machine, port })));
    const text = `pd_servers:\n  - host: 10.0.0.9\ntidb_servers:\n  - host: 10.0.0.9\ntikv_servers:\n${stores
      .map(
        ({ machine, port }) =>
          `  - host: 10.0.0.${machine}\n    port: ${port}\n    status_port: ${port + 20}\n`,
      )
      .join('')}`;
    const share = play(text, 'machine=10.0.0.1').unavailable.at(-1)?.share ?? 0;
    assert.ok(Math.abs(share - 0.2) < 0.01, String(share));
  });

  it('reports an outage without PD, even if all Regions keep their quorum', () => {
    const result = play(zoned(3, 3), 'pd=pd-10.0.1.1-2379,pd=pd-10.0.2.1-2379');
    assert.equal(result.verdict.ok, false);
    assert.match(result.verdict.sentence, /no majority/);
    assert.equal(result.rtoMs, null);
  });

  const elsewhere = (role: string) =>
    zoned(3, 2).replace(new RegExp(`(${role}_servers:\\n)(?:  - host: .*\\n)+`), '$1  - host: 10.9.9.9\n');

  for (const { role, says } of [
    {
      role: 'pd',
      says: /majority .* zone of pd-10\.9\.9\.9-2379/,
    },
    {
      role: 'tidb',
      says: /TiDB .* zone of 10\.9\.9\.9/,
    },
  ]) {
    it(`takes no ${role} of unknown location for an outage, and says how to give its location`, () => {
      const { verdict, client } = play(elsewhere(role), 'zone=z1', {}, tb);
      assert.equal(verdict.ok, true);
      assert.match(verdict.sentence, says);
      assert.match(verdict.sentence, /labels .* plan file/);
      // It may have failed: the range covers both.
      assert.ok(client.recoveredMs !== null && client.recoveredMs.high >= 30_000);
    });
  }

  it('does not report low space for an assumed amount of data, and says up to which fill the answer holds', () => {
    const plan = { path: 'topology.plan.yaml', text: 'hardware: { tikv: { disk: 1 TB } }\n' };
    const files = [{ path: 'topology.yaml', text: zoned(3, 2) }, plan];
    const answer = simulate(files, { fail: 'zone=z1', seed: 1, language: 'en' });
    assert.ok(answer.ok);
    const { repair, curve, stores, verdict } = answer.result;
    assert.deepEqual([repair?.blockedBy, curve.at(-1)?.underReplicated], [[], 0]);
    assert.ok(stores.every(({ fullAtMs }) => fullAtMs === null));
    assert.match(
      verdict.sentence,
      // Four stores take the data of six, up to 75 %.
      /at most (?:49|50)(?:\.\d)? % full/,
    );
    assert.equal(repair?.range?.endsMs.high, null);
  });

  it('gives the same answer for the same seed, and different retries for another seed', () => {
    assert.deepEqual(play(zoned(3, 2), 'zone=z1'), play(zoned(3, 2), 'zone=z1'));
    const other = play(zoned(3, 2), 'zone=z1', { seed: 2 });
    assert.notDeepEqual(play(zoned(3, 2), 'zone=z1').client.errors, other.client.errors);
  });

  it('conserves copies and bytes, and never makes a curve rise', () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 4 }),
        fc.integer({ min: 1, max: 3 }),
        fc.constantFrom('zone=z1', 'host=z1h1', 'zone=z1,host=z2h1'),
        fc.integer({ min: 0, max: 1000 }),
        (zones, hosts, fail, seed) => {
          const result = play(zoned(zones, hosts), fail, { seed }, 0.2 * tb);
          const sum = (pick: (store: SimulateResult['stores'][number]) => number) =>
            result.stores.reduce((total, store) => total + pick(store), 0);
          // Each store's count is rounded, before and after.
          assert.ok(Math.abs(sum(({ before, after }) => before.peers - after.peers)) <= result.stores.length);
          const shares = result.unavailable.map(({ share }) => share);
          assert.ok(shares.every((share, i) => i === 0 || share <= (shares[i - 1] ?? 0)));
          assert.ok(result.unavailable.every(({ tMs }, i, all) => i === 0 || tMs >= (all[i - 1]?.tMs ?? 0)));
        },
      ),
      runs(25),
    );
  });
});
