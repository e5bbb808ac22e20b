import { strict as assert } from 'node:assert';
import { useChartsOf } from '#core/answers/size/chart/use-chart';
import { addDays } from '#core/base/units/day';
import { sizeDescribed } from '#core/commands/size';
import { describeCluster } from '#core/model/description/describe';
import { keptHistoryOf } from '#core/workspace/tree/history';
import { openWorkspace } from '#core/workspace/workspace';
import { chartTable } from '#server/report/capacity/plan/chart-words';
import { useChart } from '#server/report/capacity/plan/use-chart';
import { textOf } from './fixture';

const today = '2027-01-02';
const hosts = (net: number, length: number) =>
  Array.from({ length }, (_, index) => `{ host: 10.0.${net}.${index + 1} }`);
const disks = 'hardware: { tikv: { disk: 2 TB } }';
const usual = `workload: { sizeOnDisk: 6 TB }\n${disks}`;

/** Returns a history that grows by 10 GB a day to 6 TB. It drops by 600 GB, 30 days before its end. */
function historyOf(length: number, lastDay = today): string {
  const rows = Array.from(
    { length },
    (_, age) => `${addDays(lastDay, -age)},${(6000 - 10 * age + (age > 30 ? 600 : 0)) * 1e9}`,
  );
  return ['date,bytes', ...rows.reverse()].join('\n');
}

function chartOf(planText: string, history = historyOf(90), replicas = 3) {
  const topology = `server_configs: { pd: { replication.max-replicas: ${replicas} } }
pd_servers: [${hosts(1, 3)}]\ntidb_servers: [${hosts(2, 2)}]\ntikv_servers: [${hosts(3, 6)}]`;
  const files = [
    { path: 'a/prod.yaml', text: topology },
    { path: 'a/prod.plan.yaml', text: `asOf: ${today}\n${planText}` },
    { path: 'a/state/history.csv', text: history },
  ];
  const workspace = openWorkspace(files, { today });
  const cluster = workspace.clusters[0] ?? assert.fail();
  const plan = workspace.plans.get(cluster);
  const described = describeCluster(cluster, plan);
  const course = { today: described, changed: described, addsNodes: true, horizon: 12 };
  const size = sizeDescribed(cluster, plan, 'en', { today });
  return useChartsOf(course, size, keptHistoryOf(cluster, workspace))[0] ?? assert.fail();
}

describe('the history in the chart of the disks', () => {
  const meeting: readonly [what: string, plan: string, replicas?: number][] = [
    ['a size on disk, with writes to the Raft log', `workload: { sizeOnDisk: 6 TB, qps: 9000 }\n${disks}`],
    ['other files', `${usual}\nobserved: { otherFiles: 200 GB }`],
    ['a share of known disks', `observed: { storeUsed: 50 % }\n${disks}`],
    ['the bytes of one store', `observed: { storeUsed: 1 TB }\n${disks}`],
    ['five replicas, of which the plan states three', `workload: { sizeOnDisk: 3.6 TB }\n${disks}`, 5],
  ];
  for (const [what, plan, replicas] of meeting)
    it(`meets the forecast with ${what}`, () => {
      const { past, points } = chartOf(plan, undefined, replicas);
      assert.deepEqual([past?.points.at(-1), past?.note], [{ day: 0, bytes: 6e12 }, undefined]);
      assert.equal(Math.round((points[0]?.mid ?? 0) / 1e9), 6000);
    });

  it('shows half a period of a long history, and names its drop in the picture and in the table', () => {
    const chart = chartOf(usual, historyOf(500));
    assert.equal(chart.past?.points[0]?.day, -182);
    assert.match(textOf(useChart(chart, 'en').text), /−600 GB, 3 December.*Expected use measured/);
    assert.deepEqual(chartTable(chart, 'en').rows[1]?.slice(0, 3), [
      '3 December 2026',
      'A drop of 600 GB, not counted as growth',
      '5.7 TB, measured',
    ]);
  });

  it('has an axis from 0 with amounts in TB', () => {
    const labels = [...useChart(chartOf(usual), 'en').text.matchAll(/class="grid"[^>]*><text[^>]*>([^<]*)/g)];
    assert.match(labels.map(([, label]) => label).join(), /^0(?:,[\d.]+\sTB)+$/);
  });

  const notes: readonly [what: string, plan: string, history: string, isDrawn: boolean, note: RegExp][] = [
    ['is damaged', usual, '<<<<<<< HEAD', false, /not drawn\. state\/history\.csv/],
    ['has no limit', 'workload: { sizeOnDisk: 6 TB }', historyOf(9), true, /^\? The limit is unknown/],
    ['is too old', usual, historyOf(9, '2025-05-01'), false, /ends on 1 May 2025/],
    ['has another measure', 'observed: { storeUsed: 50 % }', historyOf(9), false, /size of the disks/],
    ['contradicts the plan', usual.replace('6 TB', '4 TB'), historyOf(9), true, /6 TB on 2 January.* 4 TB/],
  ];
  for (const [what, plan, history, isDrawn, note] of notes)
    it(`is named below the chart if it ${what}`, () => {
      const [figure = '', below = ''] = useChart(chartOf(plan, history), 'en').text.split('</figure>');
      assert.equal(figure.includes('class="measured"'), isDrawn);
      assert.match(textOf(below), note);
    });
});
