/** A link of a stated bandwidth counts in every answer about a loss. Its traffic is stated too, so the marks follow by arithmetic. */

import { strict as assert } from 'node:assert';
import { maintenance, network, simulate, survive } from '#core/index';
import type { AnswerOutcome } from '#core/model/results/outcome';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';

const topology = { path: 'topology.yaml', text: zoned(3, 2) };

/** Returns the files of three zones, of which z1 and z2 have a link of this bandwidth. */
function filesWith(bandwidth: string, plan: string) {
  const text = `hardware: { default: { cpu: 32, memory: 128 GiB, disk: 2 TB } }
network: { links: [{ between: [z1, z2], bandwidth: ${bandwidth} }] }
${plan}`;
  return [topology, { path: 'topology.plan.yaml', text }];
}

const stated = 'workload: { data: 100 GB, qps: 1000 }\nformulas: { crossing_traffic: 600 Mbit/s }\n';

function marksOf({ conditions }: AnswerOutcome) {
  return conditions.flatMap(({ what, status }) => (what === 'links' ? status : []));
}

describe('a link after the loss of a zone', () => {
  // With all zones up, each of the 6 directions has 100 of the 600 Mbit/s. Two thirds of all requests cross a link. Without
  // z3, half of them do, and half of the replication remains. So each of the 2 directions has 150 to 225 Mbit/s.
  // biome-ignore format: a table
  for (const [bandwidth, status, unsafe, tier = ''] of [
    ['1 Gbit/s', 'ok', [], ' @all'],
    ['140 Mbit/s', 'failed', ['zone=z3']],
    ['50 Mbit/s', 'failed', ['zone=z3'], ' @all'],
  ] as const)
    it(`is ${status} with ${bandwidth} in survive, simulate and maintenance${tier}`, () => {
      const files = filesWith(bandwidth, stated);
      const survival = survive(files, { require: 'zone' });
      const simulation = simulate(files, { fail: 'zone=z3' });
      const stop = maintenance(files, { stop: ['zone=z3'] });
      assert.ok(survival.ok && simulation.ok && stop.ok);
      assert.deepEqual(marksOf(survival.result.outcome), [status]);
      assert.deepEqual(survival.result.safety?.unsafe, unsafe);
      assert.equal(simulation.result.verdict.ok, status === 'ok');
      assert.equal(survival.result.safety?.answer, status === 'ok' ? 'safe' : 'unsafe');
      assert.deepEqual([simulation.result.outcome.status, stop.result.outcome.status], [status, status]);
    });

  it('spares the loss of one of its own ends', () => {
    const simulation = simulate(filesWith('140 Mbit/s', stated), { fail: 'zone=z1' });
    assert.ok(simulation.ok);
    assert.equal(simulation.result.outcome.status, 'ok');
  });

  it('gives `size` one warning, which orders no nodes', () => {
    const sizing = size(filesWith('140 Mbit/s', stated));
    assert.ok(sizing.ok);
    assert.deepEqual(
      [marksOf(sizing.result.outcome), sizing.result.needs.filter(({ short }) => short)],
      [['warning'], []],
    );
  });

  it('is not judged without a load', () => {
    const survival = survive(filesWith('1 Mbit/s', 'workload: { data: 100 GB }'), { require: 'zone' });
    assert.ok(survival.ok);
    assert.deepEqual([marksOf(survival.result.outcome), survival.result.safety?.answer], [[], 'safe']);
  });

  it('neither passes nor fails if only the middle of the estimate overloads it', () => {
    // The rows' size is not stated, so the estimate is wide. The link gets nine tenths of its middle with all zones up.
    const plan = 'workload: { data: 100 GB, qps: 1000 }';
    const waits = network(filesWith('1 Gbit/s', plan));
    const bytes = waits.ok && waits.result.links.find(({ between }) => between === 'z1:z2')?.bytesPerSecond;
    assert.ok(bytes && 5 * bytes.low < 2 * bytes.mid);
    const files = filesWith(`${Math.round(0.9 * bytes.mid)} B/s`, plan);
    const [survival, stop] = [survive(files, { require: 'zone' }), maintenance(files, { stop: ['zone=z3'] })];
    assert.ok(survival.ok && stop.ok);
    assert.equal(survival.result.safety?.answer, 'unknown');
    assert.match(survival.result.outcome.headline, /link z1–z2 probably needs/);
    assert.equal(stop.result.outcome.status, 'warning');
  });
});
