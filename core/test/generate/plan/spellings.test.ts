import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { parseFile } from '#core/base/text/parse';
import { answerPlan } from '#core/generate/design/answer-fields';
import { readWish } from '#core/generate/design/wish';
import { beginCluster } from '#core/generate/new/begin';
import { askPlan } from '#core/generate/plan/ask';
import { answerForm } from '#core/generate/plan/form';
import { withFlags } from '#core/generate/what-if/flags';
import type { Plan } from '#core/input/formats/plan/plan';
import { readPlan } from '#core/input/formats/plan/read';
import { proposalOf } from '#core/workspace/proposal/proposal';
import { openWorkspace } from '#core/workspace/workspace';
import { threeZones } from '../../three-zones';

const [GiB, TiB, day] = [2 ** 30, 2 ** 40, 86_400];

/** A key, the value in its canonical unit (or the message that refuses it), and the ways to type it. */
const spellings: readonly (readonly [Key, number | RegExp, ...string[]])[] = [
  [
    'workload.data',
    3e12,
    '3 TB',
    '3TB',
    '3T',
    '3t',
    '3 tb',
    '３ＴＢ',
    '3\u3000TB',
    '3\u00a0TB',
    '3000G',
    '0.003P',
  ],
  [
    'workload.data',
    1.5e12,
    '1.5T',
    '1,500 GB',
    '1 500 GB',
    "1'500 GB",
    '1_500 GB',
    '1，500GB',
    '1。5T',
    '1,500,000M',
  ],
  ['workload.data', 2 * TiB, '2 TiB', '2Ti', '2tib', '2,048 GiB', '2048Gi'],
  ['workload.data', /“0.750 TB”, “750 TB”/, '0,750 TB'],
  ['workload.data', /“1.5 TB”/, '1,5 TB'],
  ['workload.data', /“500 GB”, “500 GiB”/, '500', '500 Gb'],
  ['workload.data', /500 GB/, '50 TB or more', '2-3 TB', '10³ GB'],
  [
    'workload.qps',
    40_000,
    '40000',
    '40k',
    '40 K',
    '40,000',
    '40 000',
    '４００００',
    '4万',
    '4w',
    '40k QPS',
    '40k/s',
  ],
  ['workload.qps', 40_000, '4e4', '2.4M/min', '40k per second', '每秒4万', '4万次/秒'],
  ['workload.qps', 1.2e6, '1.2M', '1.2 million', '120万', '1,200,000', '1.200.000'],
  ['workload.qps', /read as 40, but may mean 40000/, '40.000'],
  ['workload.data', /read as 8 GB, but may mean 8000 GB/, '8.000 GB', '8.000GB'],
  ['workload.data', 1.234e9, '1.234 GB'],
  ['workload.data', 1.92e12, '1.920 TB'],
  ['workload.qps', /“40M”/, '40m'],
  [
    'workload.growth',
    0.3,
    '30 %/year',
    '30%',
    '３０％',
    '30%/yr',
    '30 % a year',
    '30% yearly',
    '30% p.a.',
    '每年30%',
  ],
  [
    'workload.growth',
    1.1 ** 12 - 1,
    '10 %/month',
    '10%/mo',
    '10%/m',
    '10 percent per month',
    '10% monthly',
    '10％／月',
  ],
  ['workload.growth', 1.1 ** 4 - 1, '10 %/quarter'],
  ['workload.growth', 1.02 ** (365 / 7) - 1, '2 %/week', '2%/w', '2%每周'],
  ['workload.growth', 1.005 ** 365 - 1, '0.5 %/day', '0.5%/d', '0.5% daily'],
  ['workload.growth', 20e9 / day, '20 GB/day', '20G/d', '20gb a day', '每天20G', '140 GB/week', '7.3T/year'],
  ['workload.growth', 12e12 / 365 / day, '1 TB/month', '1T/m', '1,000 GB/月'],
  ['workload.growth', /negative/, '-5 %', '-200 %/month'],
  ['workload.qpsGrowth', 1.05 ** 12 - 1, '5%/month', '每月5％'],
  ['hardware.tikv.memory', 64 * GiB, '64 GiB', '64G', '64g', '64Gi', '６４Ｇ', '65,536M'],
  ['hardware.tikv.disk', 3.84e12, '3.84T', '3.840 TB', '3,840 GB'],
  ['network.bandwidth', 1.25e9, '10 Gbit/s', '10Gbps', '10 Gb/s', '10G', '10GbE', '1.25 GB/s', '1250 MBps'],
  ['network.bandwidth', /“100 Mbit\/s” or “100 MB\/s”/, '100M/s', '100 mb/s', '100MBPS'],
  [
    'prices.node',
    2,
    '2 USD/h',
    '$2/h',
    '2 $/hr',
    '$1,460/month',
    'USD 1460 per month',
    '$1.46k/mo',
    '＄48/day',
  ],
  ['prices.node', 2, '€1460/month', '1 460 €/m', '2 eur/h', '£2 an hour', '1,460元/月', '每月1460元'],
  ['prices.node', /1460 CNY\/month, but may mean 1460 JPY\/month/, '¥1460/month', '￥1460/月'],
  ['prices.node', /1.46 EUR\/month, but may mean 1460 EUR\/month/, '1.460 €/month'],
];

const valueAt = {
  'workload.data': ({ workload }: Plan) => workload.data,
  'workload.qps': ({ workload }: Plan) => workload.qps,
  'workload.growth': ({ workload }: Plan) => workload.growth,
  'workload.qpsGrowth': ({ workload }: Plan) => workload.qpsGrowth,
  'hardware.tikv.memory': ({ hardware }: Plan) => hardware.get('tikv')?.memory,
  'hardware.tikv.disk': ({ hardware }: Plan) => hardware.get('tikv')?.disks[0]?.size,
  'network.bandwidth': ({ network }: Plan) => network.bandwidth,
  'prices.node': ({ prices }: Plan) => prices.nodes.get('node'),
};
type Key = keyof typeof valueAt;

const [path, language] = ['topology.plan.yaml', 'en'] as const;
const files = threeZones('').slice(0, 1);
const workspace = openWorkspace(files);
const [cluster] = workspace.clusters;
assert.ok(cluster);

function planOf(text: string): Plan | string {
  const { plan, findings } = readPlan(parseFile(path, text));
  return findings.map(({ message }) => render(message, language)).join(' ') || plan;
}

const flagsOf = (key: Key, typed: string) => ({ [key.replace('workload.', '').replace('G', '-g')]: typed });

/** Each entrance with the keys that it takes. It returns the plan that results, or its message. */
const entrances: Record<string, [RegExp, (key: Key, typed: string) => Plan | string | undefined]> = {
  'a plan': [
    /./,
    (key, typed) =>
      planOf(
        `${key
          .split('.')
          .map((name, depth) => `${'  '.repeat(depth)}${name}:`)
          .join('\n')} ${typed}\n`,
      ),
  ],
  'a flag of size': [
    /^workload/,
    (key, typed) => {
      const proposal = withFlags(proposalOf(workspace, cluster), flagsOf(key, typed));
      return proposal.ok ? proposal.result.plan : render(proposal.problem, language);
    },
  ],
  'a flag of design': [
    /^workload/,
    (key, typed) => {
      const wish = readWish(undefined, { language, flags: flagsOf(key, typed) });
      return wish.ok ? wish.result.plan : render(wish.problem, language);
    },
  ],
  'the sizing form': [
    /^(?!network)/,
    (key, typed) => {
      const answers = { dataKind: 'data', prices: 'own', [key]: typed };
      const { fields, text } = answerForm(cluster, workspace, {
        today: '2027-01-02',
        plan: { path, text: '' },
        answers,
        language,
      });
      return fields.find(({ problem }) => problem)?.problem ?? planOf(text);
    },
  ],
  'the design form': [
    /^workload/,
    (key, typed) => {
      const form = answerPlan({ path, text: '' }, { 'workload.data': '1 TB', [key]: typed }, { language });
      const wish = form?.options && readWish(undefined, { language, ...form.options });
      return wish?.ok ? wish.result.plan : form?.fields.find(({ problem }) => problem)?.problem;
    },
  ],
  'a question on the plan': [
    /^(?!network|.*qpsGrowth)/,
    (key, typed) => {
      const step = askPlan(
        { cluster, plan: undefined },
        { text: '', keys: [key], answers: { [key]: typed }, language },
      );
      return 'text' in step ? planOf(step.text) : step.question.problem;
    },
  ],
  'a question of new': [
    /data$/,
    (_, data) => {
      const step = beginCluster(
        { 'data-kind': 'raw', platform: 'tiup', machines: '9', zones: '3', survive: 'zone', data },
        { language },
      );
      return 'files' in step ? planOf(step.files[1].text) : step.question.problem;
    },
  ],
};

describe('every entrance reads a typed figure alike', () => {
  for (const [key, expected, ...texts] of spellings)
    for (const typed of texts)
      it(`${key}: ${typed}`, () => {
        for (const [name, [keys, enter]] of Object.entries(entrances)) {
          if (!keys.test(key)) continue;
          // `new` designs a cluster for each amount that it accepts, so it gets only a row's first and last spelling.
          const isInner = typed !== texts[0] && typed !== texts.at(-1);
          if (name === 'a question of new' && typeof expected === 'number' && isInner) continue;
          const plan = enter(key, typed);
          const got = typeof plan === 'object' ? valueAt[key](plan)?.value.mid : plan;
          const isRight =
            expected instanceof RegExp
              ? expected.test(`${got}`)
              : Math.abs(Number(got) / expected - 1) < 1e-9;
          assert.ok(isRight, `${name} gives ${got}`);
        }
      });

  for (const [typed, currency] of [
    ['$9/h', undefined],
    ['€9/h', 'EUR'],
    ['9 chf/h', 'CHF'],
    ['9元/小时', 'CNY'],
  ])
    it(`keeps the currency of ${typed}`, () =>
      assert.equal(
        readPlan(parseFile(path, `prices:\n  node: ${typed}`)).plan.prices.nodes.get('node')?.value.currency,
        currency,
      ));
});
