import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { type Message, render } from '#core/base/messages/message';
import { daySeconds } from '#core/base/units/factors';
import { chooseCluster } from '#core/input/import/prometheus/clusters';
import { measureData } from '#core/input/import/prometheus/data';
import { measureLoad, readShare } from '#core/input/import/prometheus/load';
import { type Machines, measureMachines } from '#core/input/import/prometheus/machines';
import {
  type MetricSeries,
  type Query,
  type QuerySteps,
  readReply,
  type TimeSample,
} from '#core/input/import/prometheus/query';
import { Survey } from '#core/input/import/prometheus/survey';

function surveyWith<Result>(
  work: (survey: Survey) => QuerySteps<Result>,
  answer: (query: Query) => MetricSeries[],
  days = 30,
) {
  const survey = new Survey({}, 0, days * daySeconds);
  const asking = work(survey);
  let step = asking.next();
  while (step.done !== true) step = asking.next(answer(step.value));
  const textOf = (all: readonly Message[] = []) => all.map((one) => render(one, 'en')).join('\n');
  return {
    result: step.value,
    values: Object.fromEntries(survey.measured.map(({ key, value }) => [key, value])),
    doubts: Object.fromEntries(survey.measured.map(({ key, doubts }) => [key, textOf(doubts)])),
    warnings: textOf(survey.warnings),
  };
}

/** Returns a series with a sample for each time that the query asks for. */
function seriesOf(
  { time = 0, range }: Query,
  valueAt: (hour: number) => number,
  instance?: string,
): MetricSeries {
  const { start, end, step } = range ?? { start: time, end: time, step: 1 };
  const times = Array.from({ length: (end - start) / step + 1 }, (_, at) => start + at * step);
  return { labels: { instance }, samples: times.map((at): TimeSample => [at, valueAt(at / 3600)]) };
}

/** Measures the stores `a` and `b` of 10 cores each. `used` has the cores in use of those that ran in an hour. */
function loadOf(qps: (hour: number) => number, used: (hour: number) => readonly number[], days = 8) {
  const machines: Machines = {
    cores: new Map([['tikv', 20]]),
    coresByInstance: new Map(Object.entries({ a: 10, b: 10 })),
    counts: new Map([['tikv', 2]]),
    tidbInstances: [],
    down: new Set(),
  };
  const answer = (asked: Query): MetricSeries[] => {
    const isCpu = asked.query.includes('process_cpu');
    if (asked.range) return [seriesOf(asked, isCpu ? (hour) => sum(used(hour)) : qps)];
    return isCpu
      ? used((asked.time ?? 0) / 3600).map((cores, at) => seriesOf(asked, () => cores, 'abc'[at]))
      : [];
  };
  return surveyWith((survey) => measureLoad(survey, machines), answer, days);
}

const byDay = (hour: number) => (hour % 24 < 8 ? 2000 : 20_000);

describe('measuring with Prometheus', () => {
  it('joins the parts of each store’s history, and counts the hour before midnight for its own day', () => {
    const answer = (query: Query) =>
      ['a', 'b'].map((instance) => seriesOf(query, (hour) => Math.ceil(hour / 24), instance));
    assert.deepEqual(
      surveyWith(measureData, answer, 7).result?.days.map(({ date, bytes }) => [date, bytes]),
      [1, 2, 3, 4, 5, 6, 7].map((day) => [`1970-01-0${day}`, 2 * day]),
    );
  });

  const cpuRows: [string, (hour: number) => number[], cpu: string, skew: string, RegExp][] = [
    [
      'a nightly job',
      (hour) => (hour % 24 < 2 ? [9, 7] : [3, 3]),
      '80 %',
      '1.13',
      /80 % with 2k QPS, but is at 30 %/,
    ],
    // By day, store a is at 90 %, which is 1.5 times the mean of the night.
    ['a hot store by day', (hour) => (hour % 24 < 2 ? [6, 6] : [9, 1]), '60 %', '1.50', /peaks at 60 %/],
    [
      'a spike',
      (hour) => (hour === 30 ? [9, 9] : [3, 3]),
      '30 %',
      '1.00',
      /^Left out: 90 % of TiKV’s CPU for 5 min on 2 January/,
    ],
    ['a spike of two points', (hour) => (hour === 30 ? [0.4, 0.4] : [0.2, 0.2]), '2 %', '1.00', /^$/],
    ['a store that was added', (hour) => (hour < 99 ? [8] : [3.9, 3.9]), '40 %', '1.00', /^$/],
    [
      'a store that was removed',
      (hour) => (hour < 99 ? [4, 4, 4] : [5.9, 5.9]),
      '60 %',
      '1.00',
      /^3 TiKV ran/,
    ],
  ];
  for (const [name, used, cpu, skew, doubt] of cpuRows) {
    it(`measures ${cpu} CPU with ${name}`, () => {
      const { values, doubts, warnings } = loadOf(byDay, used);
      assert.deepEqual(
        ['qps', 'tikvCpu', 'cpuSkew.tikv'].map((key) => values[`observed.${key}`]),
        ['20000', cpu, skew],
      );
      assert.match(warnings, doubt);
      assert.equal(doubts['observed.tikvCpu'], warnings);
    });
  }

  it('names a rising QPS beside its value, and writes no growth', () => {
    const { values, doubts } = loadOf(
      (hour) => byDay(hour) * 1.12 ** (hour / 730),
      () => [3, 3],
      30,
    );
    assert.match(doubts['workload.qps'] ?? '', /workload.qpsGrowth to `12 %\/month`/);
    assert.equal(values['workload.qpsGrowth'], undefined);
  });

  it('names the only load of an idle cluster', () => {
    const { values, warnings } = loadOf(
      (hour) => (hour === 30 ? 5000 : 0),
      () => [1, 1],
    );
    assert.deepEqual(values, {});
    assert.match(warnings, /^Apart from 5k QPS for 5 min on 2 January/);
  });

  for (const [name, quotas, machine, cpu] of [
    ['two stores that see the whole machine', { 'a:1': 32, 'a:2': 32 }, { 'a:9': 32 }, '32'],
    ['two stores with a NUMA node each', { 'a:1': 16, 'a:2': 16 }, { 'a:9': 32 }, '32'],
    ['a store with a limit', { 'a:1': 8 }, { 'a:9': 32 }, '8'],
    ['Pods of different sizes', { 'db-tikv-0': 8, 'db-tikv-1': 4 }, {}, '4'],
  ] as const) {
    it(`counts the cores of ${name}`, () => {
      const { values, doubts } = surveyWith(measureMachines, ({ query }) =>
        Object.entries<number>(
          query.includes('cores_quota') ? quotas : query.includes('node_cpu') ? machine : {},
        ).map(([instance, value]) => ({ labels: { instance }, samples: [[0, value]] })),
      );
      assert.equal(values['hardware.tikv.cpu'], cpu);
      assert.match(doubts['hardware.tikv.cpu'] ?? '', name.includes('different') ? /from 4 to 8/ : /^$/);
    });
  }

  for (const [rates, share] of [
    [{ Select: 14, Update: 2, Insert: 1, Delete: 1, Begin: 1, Commit: 1 }, 0.7],
    [{ Select: 14, Begin: 1, Commit: 1 }, 1],
    [{ Insert: 5 }, 0],
  ] as const) {
    it(`takes ${share} of ${JSON.stringify(rates)} as reads`, () => {
      assert.equal(readShare(new Map(Object.entries(rates))), share);
    });
  }

  for (const [wanted, chosen] of [
    ['eu-db', 'eu-db'],
    ['logs', 'us-logs'],
    ['db', undefined],
  ] as const) {
    it(`takes ${chosen ?? 'none'} of TiDB Operator’s clusters for ${wanted}`, () => {
      const all = ['eu-db', 'us-db', 'us-logs'].map((name): MetricSeries => {
        const [kubernetes_namespace, cluster] = name.split('-');
        return { labels: { tidb_cluster: name, kubernetes_namespace, cluster }, samples: [[0, 1]] };
      });
      const asking = chooseCluster(wanted);
      asking.next();
      const { value } = asking.next(all);
      assert.equal('labels' in value ? value.labels.tidb_cluster : undefined, chosen);
    });
  }

  for (const [more, partial] of [
    [{ warnings: ['store 10.0.0.7:10901: connection refused'] }, 'store 10.0.0.7:10901: connection refused'],
    [{ isPartial: true }, 'isPartial'],
    [{ isPartial: false, warnings: null }, undefined],
    [{ warnings: ['PromQL info: metric might not be a counter'] }, undefined],
  ] as const) {
    it(`takes a reply with ${JSON.stringify(more)} for ${partial ? 'partial' : 'whole'}`, () => {
      const reply = readReply(JSON.stringify({ status: 'success', data: { result: [] }, ...more }));
      assert.deepEqual([reply?.series, reply?.partialWarning], [[], partial]);
    });
  }

  it('drops samples that are not numbers, and refuses text that is not a reply', () => {
    const result = [
      {
        metric: {},
        values: [
          [1, 'NaN'],
          [2, '+Inf'],
          [3, '7'],
        ],
      },
    ];
    assert.deepEqual(readReply(JSON.stringify({ status: 'success', data: { result } }))?.series, [
      { labels: {}, samples: [[3, 7]] },
    ]);
    for (const text of [
      '<html>',
      'null',
      '{"status":"error"}',
      '{"status":"success","data":{"result":[null]}}',
    ])
      assert.equal(readReply(text), undefined);
  });
});
