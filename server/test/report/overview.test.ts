import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { orderFix } from '#core/commands/order-fix';
import { size as sizeOf } from '#core/commands/size';
import { sizeSummary } from '#core/present';
import { escapeText } from '#server/report/markup';
import { reportPage } from '#server/report/page';
import { purchaseRequest } from '#server/report/purchase-request';
import { reportData, textOf, topologyText } from './fixture';

const topology = readFileSync('samples/three-zones/topology.yaml', 'utf8');
const hosts = [1, 2, 3].flatMap((zone) =>
  [1, 2].map((host) => `10.1.${zone}.${host}: { labels: { zone: z${zone} } }`),
);
const hardware = `hardware: { default: { cpu: 32, memory: 256 GiB, disk: 2 TB } }\nhosts: { ${hosts.join(', ')} }\n`;
const prices = 'prices: { node: 1000 USD/month }\n';
const planOf = (workload: string, rest = '') => `workload: { ${workload} }\n${hardware}${rest}`;
const growing = 'data: 6.5 TB, qps: 5k, growth: 50 %/year';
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

/** Several tests read the same page. */
const pages = new Map<string, string>();

function overview(plan: string, language: 'en' | 'zh-cn' = 'en', text = topology): string {
  const key = language + text + plan;
  const page = pages.get(key) ?? reportPage(reportData(text, { plan, language }));
  pages.set(key, page);
  return page.slice(page.indexOf('id="cluster-1-overview"'), page.indexOf('id="cluster-1-failures"'));
}

/** Returns the text of the headline, the reason, the figures and the tasks, without the picture and the folds. */
function firstScreenOf(markup: string) {
  const textsOf = (pattern: RegExp) => [...markup.matchAll(pattern)].map(([part]) => textOf(part));
  const [tasks = ''] = /<ol class="tasks".*?<\/ol>/s.exec(markup.split('<div class="folds"')[0] ?? '') ?? [];
  return {
    headline: textsOf(/<h3 class="verdict".*?<\/h3>/g)[0] ?? '',
    reason: textsOf(/<p class="about".*?<\/p>/g)[0] ?? '',
    figures: textsOf(/<div class="\w*" data-figure.*?<\/div>/g),
    tasks: [...tasks.matchAll(/<li .*?<\/li>/gs)].map(([task]) => textOf(task)),
  };
}

describe('the overview', () => {
  const down = topology.replace('host: 10.1.1.11', '$& # regionwise: state=Down');

  it('has a headline with its reason, four figures, and the action with its buttons', () => {
    const markup = overview(planOf(growing, `${prices}objectives: { rto: 1 min }`));
    const { headline, reason, figures, tasks } = firstScreenOf(markup);
    assert.match(headline, /^▲ Add 3 TiKV by day \d+/);
    assert.match(reason, /disk space/);
    // 16 machines cost 1,000 USD each.
    assert.match(
      figures.join(' | '),
      /^Survives the loss of Any zone .* \| Disks ▲ \d+ % full of 2 TB per TiKV \| Data in memory \d+ % with 256 GiB per TiKV \| Cost 16,000 USD a month$/,
    );
    assert.match(tasks.join(), /^▲ .*3 TiKV.* See the options Add to topology$/);
    assert.match(textOf(markup), /16,000 USD a month\. In 1 year, with 3 more TiKV: 19,000 /);
    assert.match(textOf(markup), /✓ Recovers within \d+ s\. The goal is 1 min/);
  });

  it('gives the downtime that simulate gives @all', () => {
    const [cluster] = reportData(topology, { plan: planOf(small), fail: 'zone=z1' }).clusters;
    assert.equal(cluster?.downtime?.ms, cluster?.simulations?.[0]?.client.recoveredMs?.mid);
    assert.match(firstScreenOf(overview(planOf(small))).figures[0] ?? '', /with \d+ s of downtime/);
  });

  it('gives the cause of an outage as its reason, and not an unrelated error', () => {
    const sound = topologyText(2, 3);
    const faulty = sound.replace('[zone, host]', '$&\n    replication.isolation-level: rack');
    const [before, after] = [sound, faulty].map((text) => firstScreenOf(overview('', 'en', text)));
    assert.match(before?.headline ?? '', /^✕ Losing/);
    assert.deepEqual([after?.headline, after?.reason], [before?.headline, before?.reason]);
    assert.ok(after?.tasks.some((task) => /^✕ .*isolation-level.* Line \d+/.test(task)));
  });

  for (const language of ['en', 'zh-cn'] as const)
    it(`says an outage once, with the command that starts the store, in ${language}`, () => {
      const { headline, reason, tasks } = firstScreenOf(overview(planOf(small), language, down));
      const lead = [headline, reason, ...tasks].join(' ');
      assert.equal(lead.match(/TiKV (is down|已?宕机)/g)?.length, 1, lead);
      assert.match(tasks[0] ?? '', /tiup cluster start .*10\.1\.1\.11:20160/);
    });

  it('has nothing to do for a sound cluster', () => {
    const { headline, tasks } = firstScreenOf(overview(planOf(small)));
    assert.deepEqual([headline, tasks], ['✓ Survives the loss of any one zone', []]);
  });

  it('says which figures are assumed while the plan file is empty, and asks for the workload', () => {
    const { figures, tasks } = firstScreenOf(overview(''));
    assert.match(figures.join(' | '), /Room on disk .* disks are assumed ✎ .* QPS cores are assumed ✎$/);
    assert.match(tasks.at(-1) ?? '', /Size this cluster…$/);
    assert.doesNotMatch(textOf(overview('')), /plan lacks|no queries|disk not checked|[:✎] ✎/);
  });

  it('names a missed objective once, and sets a long word in smaller type', () => {
    const plan = `${planOf('data: 10 TB, qps: 20k, growth: 0', 'objectives: { survive: zone }')}\nobserved: { tidbCpu: 78 % }`;
    const markup = overview(plan);
    const { tasks } = firstScreenOf(markup);
    // Two of three TiDB carry 78 % × 3 ÷ 2.
    assert.equal(tasks.filter((task) => task.includes('117 %')).length, 1);
    assert.match(markup, /<dd class="value long">Overloaded</);
  });

  it('says how to settle the guessed zones of a manifest', () => {
    const manifest = readFileSync('samples/kubernetes/tidb-cluster.yaml', 'utf8');
    assert.match(
      firstScreenOf(overview('', 'en', manifest)).tasks[0] ?? '',
      /^\? List the zones .* sites .*Add to the plan file…/,
    );
  });

  it('lists a warning before a question', () => {
    const misspelt = topology.replace('  pd:\n', '$&    schedule.max-store-downtime: 1h\n');
    assert.match(
      firstScreenOf(overview(hardware, 'en', misspelt))
        .tasks.map(([mark]) => mark)
        .join(''),
      /^▲+\?$/,
    );
  });

  it('shows a one-time price apart @all', () =>
    assert.match(
      firstScreenOf(overview(planOf(small, 'prices: { tikv: 9000 EUR, node: 100 EUR/month }'))).figures[3] ??
        '',
      /^Cost 700 EUR a month, and 81,000 once$/,
    ));

  for (const [lacking, plan, action] of [
    ['prices', planOf(small), { kind: 'ask', keys: ['prices'] }],
    ['a workload', hardware + prices, { kind: 'ask' }],
  ] as const)
    it(`has a button where the plan lacks ${lacking}`, () =>
      assert.ok(overview(plan).includes(`data-act="${escapeText(JSON.stringify(action))}"`)));
});

describe('the purchase request', () => {
  for (const [name, plan, wanted, tier = ''] of [
    [
      'an order',
      planOf(growing, prices),
      /\| \*\*by day \d+\*\* \| 3 × TiKV node with 32 cores, 256 GiB and 2 TB: 1 in z1, 1 in z2 and 1 in z3 \| \+3,000 \|.*from 16,000 USD today to 19,000 in 1 year.*## Why.*6\.5 TB.*## Alternatives/s,
    ],
    ['no price', planOf(growing), /1 in z3 \|\n.*The cost is unknown/s, ' @all'],
    [
      'a disk speed',
      planOf('data: 7 TB, qps: 60k, growth: 0'),
      /Each TiKV disk needs [^`\n]* IOPS\./,
      ' @all',
    ],
    [
      'nothing to buy',
      planOf(small, prices),
      /^[^|]*costs 16,000 USD[^|]*Nothing to buy for 12 months: 9 TiKV and 3 TiDB are.*machines of the cluster/s,
    ],
    ['no workload', hardware, /^[^|]*Fill in data and qps(?!.*\| Order)/s],
  ] as const)
    it(`says what it knows with ${name}${tier}`, () => {
      const size = sized(plan);
      assert.match(purchaseRequest(size, 'en'), wanted);
    });

  for (const language of ['en', 'zh-cn'] as const)
    it(`is the same behind the button and on the command line, in ${language}${language === 'en' ? '' : ' @all'}`, () => {
      const plan = planOf(small, prices);
      const size = sized(plan, language);
      const request = escapeText(purchaseRequest(size, language));
      assert.ok(overview(plan, language).includes(`data-text="${request}"`));
    });

  it('names the price that the files have after the order, and the later orders in a table @all', () => {
    const plan = planOf('data: 8.9 TB, qps: 5k, growth: 50 %/year', prices);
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

describe('the question on guessed zones', () => {
  const stated = `${topologyText(3, 2).replace(/10\.0\.(\d)\.1\n(?! {4})/g, '10.0.$1.7\n')}monitoring_servers:\n  - host: 10.0.1.9\n`;
  const unseen = stated.replace(/^(?:.*\n){3}/, '# regionwise: unknown=max-replicas,location-labels\n');
  for (const [name, text] of Object.entries({ stated, unseen }))
    it(`lists every machine that its answer writes, below the drawn zones, if location-labels is ${name}`, () => {
      const data = reportData(text);
      const zones = data.clusters[0]?.picture.cities.flatMap((city) => city.zones.map((zone) => zone.name));
      assert.deepEqual(zones, ['z1', 'z2', 'z3']);
      const { tasks } = firstScreenOf(reportPage(data));
      assert.equal(
        tasks.find((task) => task.includes('Yes, they are'))?.replace(/^.*Yes, they are /, ''),
        'In zone z1: 10.0.1.7 (PD and TiDB) and 10.0.1.9 (monitoring) In zone z2: 10.0.2.7 (PD and TiDB) In zone z3: 10.0.3.7 (PD and TiDB)',
      );
    });
});
