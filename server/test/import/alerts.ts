/** Runs the rules of `alerts` in promtool, on made-up metrics of six TiKV and three TiDB. */

import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { printRuleFile } from '#core/commands';
import { type AlertsOptions, alerts } from '#core/index';
import { threeZones } from '../../../core/test/three-zones';

/** The share of its disk or its cores that a node uses at a step. Undefined while the node does not run. */
type Course = (step: number, node: number) => number | undefined;

interface Story {
  readonly stepMinutes: number;
  readonly steps: number;
  readonly fill?: Course;
  readonly tidb?: Course;
  readonly tikv?: Course;
}

const steady =
  (share: number, nodes = 6): Course =>
  (_, node) =>
    node < nodes ? share : undefined;
const ofSix =
  (course: Course): Course =>
  (step, node) =>
    node < 6 ? course(step, node) : undefined;
const hours = (steps: number) => ({ stepMinutes: 60, steps });
const oneHour = { stepMinutes: 2, steps: 30 };

/** From the hour `start`, three new stores fill within ten hours. The old ones free their space three hours later. */
function scaleOut(start: number): Course {
  const done = (hour: number) => Math.min(1, Math.max(0, (hour - start) / 10));
  return (hour, node) =>
    node < 6 ? 0.63 - 0.21 * done(hour - 3) : hour < start ? undefined : 0.01 + 0.42 * done(hour);
}

// The limits are 74 % × 5/6 + 6 % = 67.7 % of the disks, 80 % × 2/3 of TiDB's cores, and for reads 80 % × 5/6 of TiKV's.
const stories: [title: string, story: Story, fired: string[]][] = [
  ['disks above the limit', { ...hours(2), fill: steady(0.69) }, ['DiskLimit']],
  // After 132 hours and 60 more days, 61 % become 68.9 %, and 60 % become 65.9 %.
  [
    'growth that reaches the limit',
    { ...hours(132), fill: ofSix((hour) => 0.61 + (0.0012 * hour) / 24) },
    ['DiskLimitSoon'],
  ],
  [
    'slower growth with a bulk load, a compaction and a store that stops for three hours',
    {
      ...hours(132),
      fill: ofSix((hour, node) => {
        if (node === 0 && hour >= 30 && hour < 33) return undefined;
        return (0.0009 * hour) / 24 + (hour < 90 ? 0.5 : hour === 124 || hour === 125 ? 0.75 : 0.6);
      }),
    },
    [],
  ],
  [
    'a compaction that takes space for two hours',
    { ...hours(4), fill: ofSix((hour) => (hour === 1 || hour === 2 ? 0.75 : 0.66)) },
    [],
  ],
  ['the first 23 hours of a scale-out', { ...hours(132), fill: scaleOut(109) }, []],
  ['a day after a scale-out', { ...hours(26), fill: scaleOut(1) }, ['PlanOutdated']],
  ['a day without metrics', { ...hours(25), fill: steady(0, 0) }, ['PlanOutdated']],
  ['busy TiDB', { ...oneHour, tidb: steady(0.55, 3), tikv: steady(0.65) }, ['TiDBCpuLimit']],
  ['busy TiKV', { ...oneHour, tidb: steady(0.52, 3), tikv: steady(0.68) }, ['TiKVCpuLimit']],
  [
    'a rolling restart, in which the other nodes take the load',
    {
      ...oneHour,
      tidb: (step, node) => (node > 2 || node === Math.floor((step - 1) / 10) ? undefined : 0.75),
      tikv: ofSix((step, node) => (node === Math.floor((step - 1) / 5) ? undefined : 0.77)),
    },
    [],
  ],
  [
    'a compaction that takes all cores for 20 minutes',
    { ...oneHour, tikv: ofSix((step) => (step < 10 ? 1 : 0.5)) },
    [],
  ],
];

/** Returns the series of a story, for disks of 1,000 bytes and nodes of 16 cores. */
function seriesOf({ stepMinutes, steps, fill = steady(0.5), tidb, tikv }: Story, labels = '', prefix = '') {
  const series = (role: string, metric: string, course?: Course, own = '') =>
    Array.from({ length: 9 }, (_, node) => ({
      series: `${prefix}${metric}{instance="${prefix}${role}-${node}"${own}${labels}}`,
      values: Array.from({ length: steps + 1 }, (_, step) => course?.(step, node) ?? 'stale').join(' '),
    })).filter(({ values }) => /\d/.test(values));
  const mapped =
    (course: Course | undefined, valueAt: (share: number) => number): Course =>
    (step, node) => {
      const share = course?.(step, node);
      return share && valueAt(share);
    };
  const cpu = (role: string, coresMetric: string, course?: Course) => {
    // A restart sets the counter to 0.
    const seconds: Course = (step, node) => {
      const share = step < 0 ? undefined : course?.(step, node);
      return share && share * 16 * 60 * stepMinutes + (seconds(step - 1, node) ?? 0);
    };
    return [
      ...series(
        role,
        coresMetric,
        mapped(course, () => 16),
      ),
      ...series(role, 'process_cpu_seconds_total', seconds),
    ];
  };
  return [
    ...series(
      'tikv',
      'tikv_store_size_bytes',
      mapped(fill, () => 1000),
      ',type="capacity"',
    ),
    ...series(
      'tikv',
      'tikv_store_size_bytes',
      mapped(fill, (share) => 1000 * (1 - share)),
      ',type="available"',
    ),
    ...cpu('tidb', 'tidb_server_maxprocs', tidb),
    ...cpu('tikv', 'tikv_server_cpu_cores_quota', tikv),
  ];
}

function rulesFor(options: AlertsOptions, folder = 'orders') {
  const files = threeZones('workload: { reads: 100 % }').map((file) => ({
    ...file,
    path: `${folder}/${file.path}`,
  }));
  const answer = alerts(files, options);
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  return { ...answer.result, text: printRuleFile(answer.result, options.language ?? 'en') };
}

describe('the alerts in promtool', () => {
  let cwd = '';
  let plain = '';
  before(() => {
    cwd = mkdtempSync(join(tmpdir(), 'regionwise-alerts-'));
    plain = rulesFor({}).text;
  });
  after(() => rmSync(cwd, { recursive: true }));

  function promtool(rules: string, ...args: string[]): void {
    writeFileSync(join(cwd, 'rules.yml'), rules);
    const { status, stdout, stderr, error } = spawnSync('promtool', args, { cwd, encoding: 'utf8' });
    assert.equal(status, 0, error?.message ?? stdout + stderr);
  }

  /** Asserts that exactly these alerts have fired at some time of the story. `more` adds keys to promtool's test. */
  function assertFired(rules: string, story: Story, fired: readonly string[], more: object = {}): void {
    const interval = `${story.stepMinutes}m`;
    // The trend is costly, so a story of several days is evaluated less often.
    const evaluated = story.steps > 100 ? '6h' : interval;
    const everFired = {
      expr: 'count by (alertname) (count_over_time(ALERTS{alertstate="firing"}[9d]))',
      eval_time: `${story.steps * story.stepMinutes}m`,
      exp_samples: fired.map((name) => ({ labels: `{alertname="Regionwise${name}"}`, value: 1 })),
    };
    const tests = [{ interval, input_series: seriesOf(story), promql_expr_test: [everFired], ...more }];
    writeFileSync(
      join(cwd, 'test.yml'),
      JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: evaluated, tests }),
    );
    promtool(rules, 'test', 'rules', 'test.yml');
  }

  it('are valid', () => promtool(plain, 'check', 'rules', 'rules.yml'));

  for (const [title, story, fired] of stories)
    it(`${fired.length > 0 ? `fire ${fired}` : 'stay silent'} for ${title}`, () =>
      assertFired(plain, story, fired));

  it('count neither a second Prometheus, nor TiFlash, nor another cluster', () => {
    const story = { ...hours(25), fill: steady(0.68) };
    const others = { ...story, fill: steady(0.1, 9) };
    assertFired(rulesFor({ selector: ['tidb_cluster=a'] }).text, story, ['DiskLimit'], {
      input_series: [
        ...[0, 1].flatMap((replica) => seriesOf(story, `,tidb_cluster="a",prometheus_replica="${replica}"`)),
        ...seriesOf(others, ',tidb_cluster="a"', 'tiflash_proxy_'),
        ...seriesOf(others, ',tidb_cluster="b"'),
      ],
    });
  });

  for (const [namespace, fired] of [
    ['prod', 'DiskLimit'],
    ['test', 'PlanOutdated'],
  ] as const)
    it(`of a manifest in ${namespace} fire ${fired} for full disks in prod, beside a second cluster`, () => {
      const text = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: orders, namespace: ${namespace} }
spec:
  pd: { replicas: 3, requests: { storage: 10Gi } }
  tikv: { replicas: 6, requests: { storage: 1Ti } }
  tidb: { replicas: 3 }
`;
      const answer = alerts([{ path: 'orders.yaml', text }]);
      assert.ok(answer.ok);
      const story = { ...hours(25), fill: steady(0.71) };
      const labels = (name: string) =>
        `,kubernetes_namespace="${name}",cluster="orders",tidb_cluster="${name}-orders"`;
      assertFired(printRuleFile(answer.result, 'en'), story, [fired], {
        input_series: [
          ...seriesOf(story, labels('prod')),
          ...seriesOf({ ...story, fill: steady(0.1, 3) }, labels('dev')),
        ],
      });
    });

  it('keep odd names as text, also after TiUP has put in the cluster’s name', () => {
    const odd = '订单 {{{ $x }} `a\' "} #, env: x" cluster: y",';
    const matcher = `tidb_cluster=${JSON.stringify(`${odd}\\\n`)}`;
    const { text, rules } = rulesFor(
      { selector: [matcher, 'on!~"\\u2028[a\\\\-c]\\\\."'], language: 'zh-cn' },
      odd,
    );
    // Source: pingcap/tiup pkg/cluster/spec/monitoring.go, `initRules`.
    const deployed = text
      .replace(/env: [^ \n]*/g, 'env: prod')
      .replace(/cluster: [^ \n]*,/g, 'cluster: prod,');
    promtool(text, 'check', 'rules', 'rules.yml');
    const { summary = '', description } = rules[0] ?? {};
    assert.ok(summary.includes(odd));
    const story = { ...hours(2), fill: steady(0.7) };
    const alert = {
      exp_labels: { env: 'prod', tidb_cluster: `${odd}\\\n`, level: 'critical', severity: 'critical' },
      exp_annotations: { summary, description, value: '0.7' },
    };
    assertFired(deployed, story, ['DiskLimit'], {
      input_series: seriesOf(story, `,${matcher}`),
      alert_rule_test: [{ eval_time: '2h', alertname: 'RegionwiseDiskLimit', exp_alerts: [alert] }],
    });
  });
});
