import { strict as assert } from 'node:assert';
import { change, check, type InputFile, survive } from '#core/index';
import type { DesignResult } from '#core/model/results/design-result';
import { designSummary } from '#core/present/summaries/design';
import { size } from '../../lazy-size/library';
import { stated } from '../../stated';
import { catalogue, designed, type Options, screenOf } from './wishes';

const workload = 'workload: { data: 2 TB, qps: 10k }\n';
const zone = 'objectives: { survive: zone }\n';
const regions = 'sites: [{ region: n, zone: n1 }, { region: s, zone: s1 }, { region: w, zone: w1 }]\n';
const kubernetes = { platform: 'kubernetes' } as const;

/** What a user would ask of the written files. */
function assertHolds(files: readonly InputFile[], level: string, horizon?: number): void {
  const [checked, survived, sized] = [
    check(files),
    survive(files, { require: level }),
    size(files, { horizon }),
  ];
  assert.ok(checked.ok && survived.ok && sized.ok);
  const findings = checked.result.files.flatMap((file) => file.findings);
  assert.deepEqual(
    findings.filter(({ severity, code }) => /error|warning/.test(severity) || code === 'plan/idle-key'),
    [],
  );
  assert.equal(survived.result.safety?.answer, 'safe');
  // The cheapest design is enough by the middle estimates.
  const { needs, additions } = sized.result;
  assert.deepEqual(
    needs.filter(({ short }) => short !== null),
    [],
  );
  assert.deepEqual(additions, []);
}

describe('design', () => {
  it('warns on the first screen if PD cannot keep up with the Regions', () => {
    const { result } = designed('workload: { data: 400 TB, qps: 10k }\n');
    assert.match(stated(result, 'doubt-pd-regions'), /region-split-size.*\b512 MiB/s);
    for (const line of stated(result, 'doubt-pd-regions').split('\n'))
      assert.ok(screenOf(result).text.includes(line), line);
    assert.equal(result.outcome.status, 'warning');
  });

  const rows: readonly (readonly [name: string, plan: string, level: string, options?: Options])[] = [
    ['a host', workload, 'host'],
    [
      'a zone, with growth',
      `workload: { data: 2 TB, qps: 10k, growth: 40 %/year }\n${zone}`,
      'zone',
      { horizon: 36 },
    ],
    ['a region', `${workload}objectives: { survive: region }\n${regions}${catalogue}`, 'region'],
    ['zones in several regions @all', workload + zone + regions, 'zone'],
    ['a host on Kubernetes @all', workload, 'host', kubernetes],
    ['a zone on Kubernetes', workload + zone + catalogue, 'zone', kubernetes],
    [
      'a region on Kubernetes @all',
      `${workload}objectives: { survive: region }\n${regions}`,
      'region',
      kubernetes,
    ],
    [
      'more stores than the disks need, because an older version has smaller Regions',
      `version: v6.5.0\nworkload: { data: 19 TB, qps: 1k }\n${zone}${catalogue.replace('1500 GB', '8 TB')}`,
      'zone',
    ],
  ];
  for (const [name, plan, level, options] of rows) {
    it(`writes files that hold in the other commands: ${name}`, () => {
      const { result, files } = designed(plan, options);
      assert.equal(result.outcome.status, 'ok', result.summary + stated(result));
      assert.equal(result.designs[0]?.survives, level);
      assertHolds(files, level, options?.horizon);
    });
  }

  it('costs what size says of its files, with the traffic between zones', () => {
    const { result, files } = designed(`${workload}${zone}${catalogue}prices: { traffic: 0.02 USD/GB }\n`);
    const sized = size(files);
    assert.ok(sized.ok);
    const total = sized.result.figures.find(({ name }) => name === 'total.cost')?.value ?? 0;
    assert.ok(Math.abs(total - (result.designs[0]?.costPerMonth ?? 0)) < 1, `${total} ${result.summary}`);
    const { table } = designSummary(result, { language: 'en', input: [] });
    assert.deepEqual(
      table?.rows.map(([role]) => role),
      ['TiKV', 'TiDB', 'PD', 'Traffic', 'Total'],
    );
  });

  it('names a cost in its summary only if there are prices', () => {
    assert.match(designed(workload).result.summary, /^[^.]+ host\.$/);
    assert.match(designed(workload + catalogue).result.summary, / host\. .*\d USD/);
  });

  it('offers the next level of safety @all', () => {
    const levels = (plan: string) =>
      designed(plan, { onlyCheapest: false })
        .result.designs.filter(({ name }) => name === 'cheapest' || name === 'safer')
        .map(({ survives, replicas }) => `${survives} ${replicas}`);
    assert.deepEqual(levels(workload), ['host 3', 'zone 3']);
    assert.deepEqual(levels(workload + zone), ['zone 3', 'zone 5']);
  });

  it('finds the same cheapest design with and without the others @all', () => {
    const [alone, all] = [designed(workload), designed(workload, { onlyCheapest: false })];
    assert.deepEqual([alone.result.designs, alone.files], [all.result.designs.slice(0, 1), all.files]);
  });

  it('names what it did not use, and what it does not know', () => {
    const { result } = designed(
      'workload: { data: 1 TB }\nhardware: { tikv: { cpu: 4 } }\nprices: { node: 1 USD/h }\n',
    );
    assert.notEqual(result.outcome.status, 'ok');
    assert.match(stated(result, 'doubt-workload'), /workload\.qps/);
    assert.match(stated(result), /\brelative\b/);
    assert.match(stated(result, 'unused-keys'), /hardware, prices\.node/);
  });

  describe('where nothing fits, names a change with which it does', () => {
    const objectives = (text: string) => `objectives: { survive: zone, ${text} }\n`;
    const twoZones = 'sites: [{ zone: a }, { zone: b }]\n';
    const rows: readonly (readonly [
      plan: string,
      instead: RegExp,
      wrong: string,
      right: string,
      tag?: string,
    ])[] = [
      [objectives('budget: 10 USD/month') + catalogue, /objectives\.budget: (\d+) USD/, '10 USD', '$ USD'],
      [`${objectives('p99: 2 ms')}network: { zone: 5 ms }\n`, /p99\D+(\d+) ms/, '2 ms', '$ ms', ' @all'],
      [objectives('rto: 1 s'), /rto\D+(\d+) s/, '1 s', '$ s', ' @all'],
      [
        zone + catalogue.replace('[tikv]', '[tikv], available: 2'),
        /“store”.*available: (\d+)/,
        'available: 2',
        'available: $',
      ],
      [zone + twoZones, /three zones/, '{ zone: b }', '{ zone: b }, { zone: c }', ' @all'],
      [
        zone + catalogue.replace('[tikv]', '[tidb]'),
        /catalogue: generic/,
        catalogue.replace('[tikv]', '[tidb]'),
        '',
      ],
    ];
    for (const [plan, instead, wrong, right, tag = ''] of rows) {
      it(instead.source + tag, () => {
        const { result, files } = designed(workload + plan);
        assert.deepEqual(
          [result.ok, result.outcome.status, result.designs, files],
          [false, 'failed', [], []],
        );
        assert.match(result.instead[0] ?? '', instead);
        const value = instead.exec(result.instead[0] ?? '')?.[1] ?? '';
        assert.ok(designed(workload + plan.replace(wrong, right.replace('$', value))).result.ok);
      });
    }

    it('gives the usual recovery time beside the slowest @all', () => {
      const { summary } = designed(workload + objectives('rto: 1 s')).result;
      assert.match(summary, /up to \d+ s .* usually\D+\d+ s/);
    });

    it('combines changes that help only together', () => {
      const { instead } = designed(
        workload + objectives('budget: 10 USD/month') + twoZones + catalogue,
      ).result;
      assert.equal(instead.length, 1);
      assert.match(instead.join(), /`sites`.*`objectives\.budget: \d+ USD\/month`/);
    });
  });

  describe('with --from', () => {
    const more = `workload: { data: 6 TB, qps: 60k }\n${zone}${catalogue}`;
    const addedIn = ({ designs }: DesignResult) =>
      designs[0]?.nodes.flatMap(({ component, added }) => (added > 0 ? component : []));
    for (const [where, options] of [
      ['on Kubernetes', kubernetes],
      ['with TiUP @all', {}],
    ] as const) {
      it(`adds nodes, and keeps the other lines ${where}`, () => {
        const today = designed(workload + zone + catalogue, options).files;
        const { result, files } = designed(more, { from: today });
        assert.deepEqual(addedIn(result), ['tikv', 'tidb']);
        assert.match(result.outcome.headline, /\d TiKV\b.*\d TiDB\b/);
        assert.equal(
          result.designs[0]?.costPerMonth,
          designed(more, options).result.designs[0]?.costPerMonth,
        );
        assertHolds(files, 'zone');
        const lines = files[0]?.text.split('\n') ?? [];
        const lost = today[0]?.text
          .split('\n')
          .filter((line) => !lines.includes(line) && !line.includes(' replicas:'));
        assert.deepEqual(lost, []);
        const steps = change(today, files);
        assert.ok(steps.ok && steps.result.diff.every(({ sign }) => sign !== '-'));
      });
    }

    it('leaves a cluster unchanged if it is enough for its own plan', () => {
      const today = designed(workload + zone + catalogue).files;
      const { result, files } = designed(today[1]?.text ?? '', { from: today });
      assert.deepEqual([result.outcome.status, addedIn(result)], ['ok', []]);
      assert.match(result.outcome.headline, /^Today/);
      assert.equal(files[0]?.text, today[0]?.text);
    });

    it('scales a measurement along with --data', () => {
      const today = designed(workload + catalogue).files;
      const measured = 'workload: { data: 1 TB, qps: 1000 }\nobserved: { storeUsed: 300 GB }\n';
      const { files } = designed(measured, { from: today, flags: { data: '2TB' } });
      const used = Number(/storeUsed: ([\d.]+) GB/.exec(files[1]?.text ?? '')?.[1]);
      // Logs and other fixed parts of a store do not double.
      assert.ok(used > 550 && used <= 600, files[1]?.text);
    });

    it('has no design if more nodes cannot reach the survival level', () => {
      const { result } = designed(more, { from: designed(workload + catalogue).files });
      assert.equal(result.ok, false);
      assert.match(result.instead.join(), /survive: host/);
    });
  });
});
