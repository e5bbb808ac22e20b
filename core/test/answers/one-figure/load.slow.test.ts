import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { compare, simulate, survive } from '#core/index';
import { size } from '../../lazy-size/library';
import { base, type Racked, rackedFiles, today } from './racked';

function answers(drawn: Partial<Racked>) {
  const files = rackedFiles({ ...base, ...drawn });
  const survived = once(() => {
    const answer = survive(files, { today, all: true });
    assert.ok(answer.ok);
    return answer.result;
  });
  return {
    files,
    survived,
    loss: (path: string) =>
      survived()
        .levels.flatMap(({ failures }) => failures)
        .find(({ domains }) => domains.join() === path),
    cpu: (fail: string, options = {}) => {
      const run = simulate(files, { today, fail, seed: 1, ...options });
      assert.ok(run.ok);
      return run.result.load.filter(({ resource }) => resource === 'cpu');
    },
  };
}

const percent = (share = 0) => Math.round(share * 100);

describe('the load of the TiDB that the application uses', () => {
  // The measured share is of the cores of three TiDB, and one of them does all the work.
  for (const measured of [20, 45])
    it(`is three times the measured ${measured} % in every answer`, () => {
      const { files, loss, cpu } = answers({ isInOneZone: true, cpu: { tidb: measured / 100, tikv: 0.2 } });
      const sized = size(files, { today });
      assert.ok(sized.ok);
      const planned = sized.result.uses.find((one) => one.component === 'tidb' && one.resource === 'cpu');
      const simulated = cpu('zone=z2').filter((one) => (one.component ?? one.scope) === 'tidb');
      assert.deepEqual(
        [planned?.use, ...simulated.flatMap(({ before, peak }) => [before, peak])].map(percent),
        [3 * measured, 3 * measured, 3 * measured],
      );
      assert.deepEqual(
        loss('zone=z2')?.overloaded.map(({ scope, within, at, dueTo }) => [
          scope,
          within,
          percent(at),
          dueTo,
        ]),
        3 * measured < 80 ? [] : [['tidb', 'zone=z1', 3 * measured, 'today']],
      );
    });

  it('falls to that of the other two TiDB if the application loses its own', () => {
    const { loss, cpu } = answers({ isInOneZone: true, cpu: { tidb: 0.6, tikv: 0.2 } });
    const tidb = cpu('zone=z1').find(({ scope }) => scope === 'tidb');
    assert.deepEqual(
      [tidb?.before, tidb?.peak, loss('zone=z1')?.overloaded[0]?.at].map(percent),
      [180, 90, 90],
    );
  });

  // Two of the four TiDB are in z1. They do all the work, and one does it after the loss of the other.
  for (const measured of [22, 30])
    it(`is four times the measured ${measured} % if one of two is lost, and names the application`, () => {
      const files = rackedFiles({ ...base, isInOneZone: true, cpu: { tidb: measured / 100, tikv: 0.2 } }).map(
        (file) => ({
          ...file,
          text: file.text
            .replace('tidb_servers:\n', '$&  - { host: 10.0.1.3, config: { labels: { zone: z1 } } }\n')
            .replace('hosts:\n', '$&  10.0.1.3: { labels: { zone: z1, rack: t1 } }\n'),
        }),
      );
      const survived = survive(files, { today, all: true });
      assert.ok(survived.ok);
      const overloads = survived.result.levels
        .flatMap(({ failures }) => failures)
        .filter(
          ({ domains, breaches }) => domains.length === 1 && breaches.some(({ what }) => what === 'load'),
        )
        .flatMap(({ overloaded }) => overloaded.filter(({ scope }) => scope === 'tidb'))
        .map(({ within, at, dueTo }) => `${within} ${percent(at)} ${dueTo}`);
      assert.deepEqual([...new Set(overloads)], [`zone=z1 ${4 * measured} application`]);
    });

  it('names the component, and blames no loss for an overload with all nodes up', () => {
    const { survived, loss } = answers({ isInOneZone: true });
    assert.match(survived().outcome.headline, /^TiDB in z1 .* without /);
    const { breaches = [], overloaded = [] } = loss('zone=z2') ?? {};
    assert.deepEqual(
      [breaches[0]?.cause, percent(overloaded[0]?.at), overloaded[0]?.dueTo],
      ['overload', 135, 'today'],
    );
    assert.deepEqual(loss('zone=z1')?.breaches, []);
  });
});

describe('the load of the last TiKV of a zone', () => {
  const zone = [2, 1];
  const racks = [zone, zone, zone];
  const rack = 'zone=z1/rack=r11';
  const cpu = { tidb: 0.2, tikv: 0.8 };
  const busiest = (load: readonly { readonly scope: string; readonly peak: number }[]) =>
    Math.max(...load.map(({ scope, peak }) => (scope === 'tidb' ? 0 : peak)));

  it('follows the replicas that fit below PD’s limit, in survive and in simulate', () => {
    // A whole repair triples the store's replicas. The limit of 80 % allows 0.8 / fill times as many as before.
    const rows = [
      { fill: 0.2, replicas: 3 },
      { fill: 0.4, replicas: 2 },
      { fill: 0.85, replicas: 1 },
    ].map(({ fill, replicas }) => {
      const { loss, cpu: simulated } = answers({ racks, fill, cpu });
      const judged = Math.max(
        ...(loss(rack)?.overloaded ?? []).map((one) => (one.resource === 'cpu' ? one.at : 0)),
      );
      assert.equal(percent(busiest(simulated(rack))), percent(judged));
      return { replicas, judged };
    });
    const [most = 0, least = 0] = [rows[0]?.judged, rows.at(-1)?.judged];
    assert.ok(most > least + 0.5);
    for (const { replicas, judged } of rows)
      assert.ok(
        Math.abs(least + ((replicas - 1) / 2) * (most - least) - judged) < 0.02,
        `${replicas}: ${judged}`,
      );
  });

  it('follows the replicas that were copied before the rack returns', () => {
    const { cpu: simulated } = answers({ racks, fill: 0.2, cpu });
    // PD starts after 30 min, and the whole repair takes about 17 h.
    const [unrepaired = 0, half = 0, whole = 0] = [10, 9 * 60, 48 * 60].map((minutes) =>
      busiest(simulated(rack, { healsMs: minutes * 60_000 })),
    );
    assert.equal(Math.round((10 * (half - unrepaired)) / (whole - unrepaired)), 5);
    assert.equal(percent(whole), percent(busiest(simulated(rack))));
  });

  it('says why a rack is worse than its zone', () => {
    const { loss } = answers({ racks, fill: 0.2, cpu: { tidb: 0.2, tikv: 0.5 } });
    assert.deepEqual(loss('zone=z1')?.breaches, []);
    const { breaches = [], overloaded = [] } = loss(rack) ?? {};
    assert.deepEqual([breaches[0]?.what, overloaded[0]?.dueTo], ['load', 'repair']);
    assert.match(breaches[0]?.reason ?? '', /^TiKV in z1 .* rebuilt/);
  });

  it('does not make larger disks a mistake', () => {
    const files = rackedFiles({
      ...base,
      racks,
      fill: 0.45,
      gbPerDay: 0,
      isSaved: false,
      cpu: { tidb: 0.2, tikv: 0.5 },
    });
    const larger = files.map((file) => ({ ...file, text: file.text.replace('3840 GB', '8 TB') }));
    const compared = compare(files, [larger], { today });
    assert.ok(compared.ok);
    const [before, after] = compared.result.options;
    assert.deepEqual([before?.outcome.status, after?.outcome.status], ['ok', 'failed']);
    assert.deepEqual([after?.drawbacks, after?.change?.ok], [[], true]);
  });
});
