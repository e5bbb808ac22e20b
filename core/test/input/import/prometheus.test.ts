import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { daySeconds } from '#core/base/units/factors';
import { chooseCluster } from '#core/input/import/prometheus/clusters';
import { measureData } from '#core/input/import/prometheus/data';
import { readShare } from '#core/input/import/prometheus/load';
import { measureMachines } from '#core/input/import/prometheus/machines';
import {
  type Query,
  type QuerySteps,
  readReply,
  type Series,
  type TimeSample,
} from '#core/input/import/prometheus/query';
import { Survey } from '#core/input/import/prometheus/survey';

function surveyWith(
  work: (survey: Survey) => QuerySteps<unknown>,
  answer: (query: Query) => Series[],
  days = 30,
) {
  const survey = new Survey({}, 0, days * daySeconds);
  const asking = work(survey);
  for (let step = asking.next(); step.done !== true; ) step = asking.next(answer(step.value));
  return {
    values: Object.fromEntries(survey.measured.map(({ key, value }) => [key, value])),
    warnings: survey.warnings.map((warning) => render(warning, 'en')).join('\n'),
  };
}

describe('measuring with Prometheus', () => {
  // 10 GB on disk are 10 / 3 replicas / (0.4 × 1.11) = 7.51 GB before compression.
  for (const [name, gigabytesOn, growth, warning] of [
    ['a straight line', (day: number) => 1000 + 10 * day, '7.51 GB/day'],
    ['a spike of a day', (day: number) => 1000 + 10 * day + (day > 20 && day < 21 ? 900 : 0), '7.51 GB/day'],
    ['no change', () => 1000, '0 %/year'],
    ['a late bulk load', (day: number) => 1000 + 10 * day + (day > 28 ? 900 : 0), '7.51 GB/day', /unevenly/],
    ['a cleanup', (day: number) => 1000 - day, undefined, /has shrunk/],
  ] as const) {
    it(`fits the growth of ${name}`, () => {
      const samples = Array.from(
        { length: 241 },
        (_, at): TimeSample => [(at * daySeconds) / 8, gigabytesOn(at / 8) * 1e9],
      );
      const { values, warnings } = surveyWith(measureData, () => [{ labels: {}, samples }]);
      assert.equal(values['workload.growth'], growth);
      assert.match(warnings, warning ?? /^$/);
    });
  }

  for (const [days, seconds, covered] of [
    [30, 180, /only 3(\.0\d)? min/],
    [365, 180, /only 3(\.0\d)? min/],
    [30, 5 * 3600, /only 5(\.0\d)? h/],
    [7, 4 * daySeconds, /only 4(\.0\d)? d/],
  ] as const) {
    it(`says how short a history of ${seconds} s is, of ${days} days that were asked for`, () => {
      const answer = ({ range = { start: 0, end: 0, step: 1 } }: Query): Series[] => {
        const times = Array.from({ length: 241 }, (_, at) => range.start + at * range.step);
        const recorded = times.filter((time) => time >= range.end - seconds);
        return [{ labels: {}, samples: recorded.map((time) => [time, 1e9]) }];
      };
      assert.match(surveyWith(measureData, answer, days).warnings, covered);
    });
  }

  for (const [name, quotas, machine, cpu] of [
    ['two stores that see the whole machine', { 'a:1': 32, 'a:2': 32 }, { 'a:9': 32 }, '32'],
    ['two stores with a NUMA node each', { 'a:1': 16, 'a:2': 16 }, { 'a:9': 32 }, '32'],
    ['a store with a limit', { 'a:1': 8 }, { 'a:9': 32 }, '8'],
    ['Pods of different sizes', { 'db-tikv-0': 8, 'db-tikv-1': 4 }, {}, '4'],
  ] as const) {
    it(`counts the cores of ${name}`, () => {
      const { values } = surveyWith(measureMachines, ({ query }) =>
        Object.entries<number>(
          query.includes('cores_quota') ? quotas : query.includes('node_cpu') ? machine : {},
        ).map(([instance, value]) => ({ labels: { instance }, samples: [[0, value]] })),
      );
      assert.equal(values['hardware.tikv.cpu'], cpu);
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
      const all = ['eu-db', 'us-db', 'us-logs'].map((name): Series => {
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
