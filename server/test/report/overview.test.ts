import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { orderFix } from '#core/commands/order-fix';
import { size as sizeOf } from '#core/commands/size';
import { sizeSummary } from '#core/present';
import { escapeText } from '#server/report/markup';
import { reportPage } from '#server/report/page';
import { purchaseRequest } from '#server/report/purchase-request';
import { reportData, textOf } from './fixture';

const topology = readFileSync('samples/three-zones/topology.yaml', 'utf8');
const hosts = [1, 2, 3].flatMap((zone) =>
  [1, 2].map((host) => `10.1.${zone}.${host}: { labels: { zone: z${zone} } }`),
);
const hardware = `hardware: { default: { cpu: 32, memory: 256 GiB, disk: 2 TB } }\nhosts: { ${hosts.join(', ')} }\n`;
const prices = 'prices: { node: 1000 USD/month }\n';
const planOf = (workload: string, rest = '') => `workload: { ${workload} }\n${hardware}${rest}`;
const growing = 'data: 7 TB, qps: 5k, growth: 50 %/year';
const small = 'data: 100 GB, qps: 1k, growth: 0';

const filesOf = (plan: string, text = topology) => [
  { path: 'demo/topology.yaml', text },
  { path: 'demo/topology.plan.yaml', text: plan },
];

function sized(plan: string, language: 'en' | 'zh-cn' = 'en', text = topology) {
  const answer = sizeOf(filesOf(plan, text), { language });
  assert.ok(answer.ok);
  return answer.result;
}

function overview(plan: string, language: 'en' | 'zh-cn' = 'en'): string {
  const page = reportPage(reportData(topology, { plan, language }));
  return page.slice(page.indexOf('<div class="overview"'), page.indexOf('id="cluster-1-failures"'));
}

describe('the overview', () => {
  it('has one headline with its reason and its button, and five rows', () => {
    const text = textOf(overview(planOf(growing, `${prices}objectives: { rto: 1 min }`)));
    assert.match(
      text,
      /^Add to topology ▲ Add 3 TiKV by day (\d+) From day \1, the other disks have no room to rebuild/,
    );
    assert.match(
      text,
      /Survival ✓ .* Recovery ✓ Recovers within \d+ s\. The goal is 1 min .* Capacity ▲ Takes up to .* Today: 7 TB before compression and 5,000 QPS .* Files .* Cost 16,000 USD a month\. In 1 year, with 3 more TiKV: 19,000 /,
    );
  });

  for (const language of ['en', 'zh-cn'] as const)
    it(`repeats no sentence of the headline below it, in ${language}`, () => {
      const text = topology.replace('host: 10.1.1.11', '$& # regionwise: state=Down');
      const page = reportPage(reportData(text, { plan: planOf(small), language }));
      const [lead = ''] = textOf(page.slice(page.indexOf('<div class="overview"')))
        .split('✕')
        .slice(1);
      assert.equal(lead.match(/TiKV (is down|已?宕机)/g)?.length, 1, lead);
    });

  it('has no row that repeats the headline', () => {
    const text = textOf(overview(planOf(small)));
    assert.equal(text.match(/Survives the loss of any one zone/g)?.length, 1, text);
  });

  it('shows no key and no chip without a value while the plan file is empty', () =>
    assert.doesNotMatch(textOf(overview('')), /plan lacks|no queries|disk not checked|\( hosts \)|[:✎] ✎/));

  it('says an outage once, with the command that starts the store', () => {
    const down = topology.replace('host: 10.1.1.11', '$& # regionwise: state=Down');
    const page = reportPage(reportData(down, { plan: planOf(small) }));
    const [text = ''] = textOf(page.slice(page.indexOf('<div class="overview"'))).split(' Files ');
    assert.equal(text.match(/\bdown\b/gi)?.length, 1, text);
    assert.match(text, /tiup cluster start .*10\.1\.1\.11:20160/);
  });

  for (const [what, rest, wanted] of [
    // An election starts after 10 to 20 ticks of 1 s.
    ['the downtime without a goal', '', /Recovery A TiKV crash pauses queries for about 1\d s/],
    [
      'a one-time price apart',
      'prices: { tikv: 9000 EUR, node: 100 EUR/month }',
      /81,000 EUR once and 700 EUR a month/,
    ],
  ] as const)
    it(`shows ${what}`, () => assert.match(textOf(overview(planOf(small, rest))), wanted));

  for (const [lacking, plan, action] of [
    ['prices', planOf(small), { kind: 'ask', keys: ['prices'] }],
    ['a workload', hardware + prices, { kind: 'ask' }],
  ] as const)
    it(`has a button where the plan lacks ${lacking}`, () =>
      assert.ok(overview(plan).includes(`data-act="${escapeText(JSON.stringify(action))}"`)));
});

describe('the purchase request', () => {
  for (const [name, plan, wanted] of [
    [
      'an order',
      planOf(growing, prices),
      /\| \*\*by day \d+\*\* \| 3 × TiKV node with 32 cores, 256 GiB and 2 TB: 1 in z1, 1 in z2 and 1 in z3 \| \+3,000 \|.*from 16,000 USD today to 19,000 in 1 year.*## Why.*7 TB.*## Alternatives/s,
    ],
    ['no price', planOf(growing), /1 in z3 \|\n.*The cost is unknown/s],
    ['a disk speed', planOf('data: 7 TB, qps: 60k, growth: 0'), /Each TiKV disk needs [^`\n]* IOPS\./],
    [
      'nothing to buy',
      planOf(small, prices),
      /^[^|]*costs 16,000 USD[^|]*Nothing to buy for 12 months: 9 TiKV and 3 TiDB are.*machines of the cluster/s,
    ],
    ['no workload', hardware, /^[^|]*Fill in data and qps(?!.*\| Order)/s],
  ] as const)
    it(`says what it knows with ${name}`, () => {
      const size = sized(plan);
      assert.match(purchaseRequest(size, 'en'), wanted);
    });

  for (const language of ['en', 'zh-cn'] as const)
    it(`is the same behind the button and on the command line, in ${language}`, () => {
      const plan = planOf(small, prices);
      const size = sized(plan, language);
      const request = escapeText(purchaseRequest(size, language));
      assert.ok(overview(plan, language).includes(`data-text="${request}"`));
    });

  it('names the price that the files have after the order, and the later orders in a table', () => {
    const plan = planOf('data: 9.5 TB, qps: 5k, growth: 50 %/year', prices);
    const before = sized(plan);
    assert.match(before.outcome.headline, /^Add 3 TiKV now, for more disk space\. You need 6 more later/);
    assert.equal(
      sizeSummary(before, { language: 'en' })
        .statements.find(({ id }) => id === 'option')
        ?.table?.().rows.length,
      3,
    );
    const analysis = analyse(filesOf(plan), { language: 'en' });
    const [cluster] = analysis.clusters;
    const changes = (cluster && orderFix(cluster, analysis)?.changes) ?? [];
    const textAfter = (end: string) => changes.find(({ path }) => path.endsWith(end))?.after;
    const after = sized(textAfter('plan.yaml') ?? plan, 'en', textAfter('topology.yaml'));
    const rise = `from 16,000 USD today to ${after.costPerMonth?.toLocaleString('en')} in 1 year`;
    assert.ok(purchaseRequest(before, 'en', 'nodes').includes(rise), rise);
  });
});
