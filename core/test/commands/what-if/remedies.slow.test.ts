/** The law of advice: with the order or any remedy in the files, `size` finds no shortage, at the promised price. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { capacityConditions } from '#core/answers/conditions/shortage';
import type { Order } from '#core/answers/size/order';
import { monthlyPrice } from '#core/answers/size/prices/bill';
import { quickSize } from '#core/answers/size/quick-size';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import { groupBy } from '#core/base/collections/maps';
import { toEnd } from '#core/base/steps';
import { WhatIf } from '#core/commands/what-if/what-if';
import { orderEdits } from '#core/generate/what-if/nodes';
import { withControlEdits } from '#core/generate/what-if/rewrite';
import { describeCluster } from '#core/model/description/describe';
import { isWorse } from '#core/model/results/verdict';
import type { InputFile } from '#core/workspace/files';
import { open } from '#core/workspace/open';
import { proposalOf } from '#core/workspace/proposal/proposal';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { filesOf, realistic, usual } from '../../answers/agreement/realistic';
import { size } from '../../lazy-size/command';
import { filesOf as filesOfShape } from '../../model/capacity/clusters';
import { sizeScreen } from '../../present/summaries/size-screen';

const language = 'en';
const prices = fc.constantFrom('prices: { node: 1000 USD/month }', 'prices: { list: aws }');
const growths = fc.constantFrom(0, 20, 60);

/** TiUP and Kubernetes clusters with a measured load, some with TiFlash. Settings that stop all repair are left out. */
const measured = fc.tuple(realistic, growths, prices).map(([drawn, growth, price]) => {
  const isolation = drawn.isolation && drawn.replicas <= Math.min(3, drawn.zones.length);
  const zones = drawn.zones.length < 3 ? [2, 2, 2] : drawn.zones;
  const growing = `workload: { growth: ${growth} %`;
  const planOf = (text: string) =>
    `${text.includes('workload') ? text.replace('workload: {', `${growing},`) : `${text}${growing} }\n`}${price}\n`;
  return filesOf({ ...drawn, zones, isolation, dump: undefined, setting: '' }).map(({ path, text }) => ({
    path,
    text: path.includes('.plan') ? planOf(text) : text,
  }));
});

/** TiUP clusters with an estimated load, some with racks or on shared machines. */
const estimated = fc
  .record({
    tikv: fc.constantFrom([1, 1, 1], [2, 2, 2], [4, 4, 4], [3, 2, 2]),
    racks: fc.constantFrom(1, 1, 2),
    isShared: fc.boolean(),
    isIsolated: fc.boolean(),
    gb: fc.integer({ min: 1, max: 50 }).map((hundreds) => 100 * hundreds),
    qps: fc.integer({ min: 1, max: 60 }),
    level: fc.constantFrom('zone', 'host'),
    growth: growths,
    price: prices,
  })
  .map(({ gb, qps, level, growth, price, ...shape }) =>
    filesOfShape(
      shape,
      `workload: { data: ${gb} GB, qps: ${qps}k, growth: ${growth} % }\nobjectives: { survive: ${level} }\n${price}`,
    ),
  );

/** Reads the texts anew, so that the answer shares nothing with the search that gave the advice. */
function asked(files: readonly InputFile[]) {
  const opened = open(
    files.map(({ path, text }) => ({ path, text })),
    {},
  ).proposal;
  assert.ok(opened.ok);
  const described = describeCluster(opened.result.cluster, opened.result.plan);
  const sized = quickSize(described, { language });
  const { conditions } = sized.outcome;
  const shortages = conditions.filter(
    ({ what, status }) => capacityConditions.includes(what) && ['warning', 'failed'].includes(status),
  );
  return { ...opened.result, described, conditions, shortages, price: monthlyPrice(described) ?? Number.NaN };
}

/** Such an order has the mark `unknown`, so `shortages` leaves it out. */
const hasGuessedOrder = ({ described }: ReturnType<typeof asked>) =>
  ordersOf(described).some(({ short }) => short?.guess !== undefined);

/** Returns the order with one machine less: for TiKV in each zone, because its zones grow together. */
function oneStepLess(order: Order): Order {
  const add = [
    ...groupBy(order.add, ({ labels }) => order.component === 'tikv' && labels.zone).values(),
  ].flatMap(([first, ...rest]) => [
    { ...first, count: first.count - first.count / first.machines, machines: first.machines - 1 },
    ...rest,
  ]);
  return { ...order, add: add.filter(({ count }) => count > 0) };
}

function withFollowersElsewhere({ path, text }: InputFile): InputFile {
  return {
    path,
    text: text.replace('"[+zone=z1]" FOLLOWERS', '"[+zone=z1]" FOLLOWER_CONSTRAINTS="[-zone=z1]" FOLLOWERS'),
  };
}

/** Divides the voters of the default rule among one rule for each of three zones. */
function withVotersByZone({ path, text }: InputFile): InputFile {
  if (!path.endsWith('rules.json')) return { path, text };
  const rules: { id: string; count: number }[] = JSON.parse(text);
  const divided = rules.flatMap((rule) =>
    rule.id === 'default'
      ? ['z1', 'z2', 'z3'].map((zone, index) => ({
          ...rule,
          id: index === 0 ? rule.id : zone,
          count: Math.floor((rule.count + index) / 3),
          label_constraints: [{ key: 'zone', op: 'in', values: [zone] }],
        }))
      : rule,
  );
  return { path, text: JSON.stringify(divided) };
}

/** With `mending`, the order must cost a quorum, and the advice on the placement must match it. */
function assertAdviceWorks(files: readonly InputFile[], mending?: RegExp): void {
  const before = asked(files);
  const { workspace, cluster } = before;
  const askedWith = (orders: readonly Order[]) => {
    const proposal = proposalOf(workspace, cluster);
    const edited = withControlEdits(
      proposal,
      orderEdits(proposal, orders) ?? assert.fail('the order cannot be written'),
    );
    assert.ok(edited.ok);
    return asked(edited.result.files);
  };
  // More nodes do not lower the memory limits of a machine, so the order is judged without that condition.
  // A further order counts too, even if it rests on assumed table sizes and so has the mark `unknown`.
  const shortagesWith = (orders: readonly Order[]) => {
    const { shortages, described } = askedWith(orders);
    return [
      ...shortages.flatMap(({ what, reason }) => (what === 'memory' ? [] : `${what}: ${reason}`)),
      ...ordersOf(described).flatMap(({ component, short }) => (short ? `more ${component}` : [])),
    ];
  };
  const orders = ordersOf(before.described).filter(({ short }) => short !== null);
  assert.deepEqual(shortagesWith(orders), [], 'the order');
  for (const order of orders)
    assert.notDeepEqual(
      shortagesWith(orders.map((one) => (one === order ? oneStepLess(one) : one))),
      [],
      `fewer ${order.component} do`,
    );

  const { tried: remedies, noRemedy = '' } = toEnd(new WhatIf(workspace, cluster, { language }).remedying());
  // An order that costs a quorum comes with the advice to mend the policy first, and that advice must work too.
  const quorums = ({ conditions }: typeof before) =>
    conditions.find(({ what }) => what === 'quorums')?.status ?? 'ok';
  const costsQuorum = orders.some((order) => order.costsQuorum);
  if (orders.length > 0 && isWorse(quorums(askedWith(orders)), quorums(before))) assert.ok(costsQuorum);
  if (mending) assert.ok(costsQuorum);
  if (costsQuorum) {
    assert.notEqual(quorums(askedWith(orders)), 'ok');
    const answer = size(files, { language });
    assert.ok(answer.ok);
    const advice = answer.result.noRemedy ?? '';
    assert.match(advice, mending ?? /placement rules|SURVIVAL_PREFERENCES/);
    assert.doesNotMatch(answer.result.outcome.headline, /^Add/);
    // No action adds nodes before the rules are changed.
    for (const { text } of sizeScreen(answer.result).todo.filter(({ isAlternative }) => !isAlternative))
      assert.doesNotMatch(text, /^Add \d/);
    if (advice.includes('SURVIVAL_PREFERENCES'))
      assert.ok(remedies.some(({ remedy }) => remedy.kind === 'setting'));
    else {
      const mended = files.map(advice.includes('each zone') ? withVotersByZone : withFollowersElsewhere);
      assert.notDeepEqual(mended, files, 'there is a policy to mend');
      assertAdviceWorks(mended);
    }
  }
  // No purchase helps where the placement of the copies misses the objective.
  else if (noRemedy.includes('objective is missed'))
    assert.deepEqual([before, askedWith(orders)].map(quorums), ['failed', 'failed']);
  else
    assert.equal(
      remedies.length > 0,
      before.shortages.length > 0 || hasGuessedOrder(before),
      'a shortage has a remedy',
    );
  for (const { remedy, proposal } of remedies) {
    const after = asked(proposal.files);
    assert.deepEqual([after.shortages, hasGuessedOrder(after)], [[], false], remedy.title);
    // While nodes are missing, `machines` does not report that a policy's tables have no size.
    const worse = after.conditions.filter(
      ({ what, status }) =>
        !(what === 'machines' && status === 'unknown' && cluster.placement) &&
        before.conditions.some((old) => old.what === what && isWorse(status, old.status)),
    );
    assert.deepEqual(worse, [], remedy.title);
    if (remedy.costPerMonth !== null)
      assert.ok(Math.abs(after.price - before.price - remedy.costPerMonth) < 0.02);
  }
}

describe('following the advice of size gives a ✓', () => {
  it('with measured loads', () => {
    // The three disks are just above PD's limit of 80 %.
    const nearLimit = filesOf({ ...usual, zones: [1, 1, 1], fill: 0.81 }).map(({ path, text }) => ({
      path,
      text: path.includes('.plan') ? `${text}prices: { node: 1000 USD/month }\n` : text,
    }));
    fc.assert(
      fc.property(measured, (files) => assertAdviceWorks(files)),
      {
        ...costlyRuns(10, 2),
        endOnFailure: true,
        examples: [[nearLimit]],
      },
    );
  }).timeout(0);

  it('with estimated loads', () => {
    // The new stores need room for a repair, and the three old ones did not.
    const plan = 'workload: { data: 1200 GB, qps: 26k, growth: 0 % }\nobjectives: { survive: zone }';
    const withoutRepair = filesOfShape({ tikv: [1, 1, 1], isShared: true, isIsolated: true }, plan);
    fc.assert(
      fc.property(estimated, (files) => assertAdviceWorks(files)),
      { ...costlyRuns(10, 2), endOnFailure: true, examples: [[withoutRepair]] },
    );
  }).timeout(0);

  it('where a learner would take the only store of its zone', () => {
    const cpu = { tidb: 0.2, tikv: 0.5 };
    assertAdviceWorks(
      filesOf({ ...usual, zones: [1, 1, 1], fill: 0.57, cpu, objective: 'zone', placement: 'learner' }),
    );
  });

  it('where a second machine in a zone would let a learner push two voters there', () => {
    const cpu = { tidb: 0.2, tikv: 0.62 };
    const files = filesOf({
      ...usual,
      zones: [3, 1, 1],
      storesPerMachine: 2,
      fill: 0.63,
      cpu,
      objective: 'zone',
      placement: 'learner',
    });
    assertAdviceWorks(files, /placement rules.*each zone/);
  });

  it('where the order just fits a disk that TiKV shares with PD', () => {
    const plan = 'workload: { data: 4800 GB, qps: 4k, growth: 60 % }\nobjectives: { survive: zone }';
    assertAdviceWorks(filesOfShape({ tikv: [1, 1, 1], isShared: true }, plan));
  });

  it('where more stores in the leader’s zone would draw its followers there', () => {
    const files = filesOf({
      ...usual,
      isolation: true,
      fill: 0.72,
      tiflash: [0, 1],
      analyticCores: 45,
      placement: 'leader',
    }).map(({ path, text }) => ({ path, text: text.replace('workload: {', 'workload: { growth: 20 %,') }));
    assertAdviceWorks(files, /placement rules/);
  });

  it('where the order rests on the assumed size of a policy’s table', () => {
    const cpu = { tidb: 0.2, tikv: 0.5 };
    const files = filesOf({
      ...usual,
      zones: [1, 1, 1],
      fill: 0.69,
      largeMachine: 0,
      cpu,
      placement: 'leader',
    });
    assertAdviceWorks(
      files.map(({ path, text }) => ({
        path,
        text: path.includes('.plan') ? `${text}workload: { growth: 20 % }\n` : text,
      })),
    );
  });

  // Each of the three Pods holds one whole copy today, and three zones allow no more than three.
  for (const [level, copies] of [
    ['host', '5.0'],
    ['zone', '3.0'],
  ])
    it(`where new Pods bring a Region to ${copies} copies under isolation by ${level}`, () => {
      const files = filesOf({
        ...usual,
        platform: 'kubernetes',
        zones: [1, 1, 1],
        replicas: 5,
        isolation: true,
        objective: 'host',
      });
      const { workspace, cluster, described } = asked(
        files.map(({ path, text }) => ({
          path,
          text: text
            .replace('level = "zone"', `level = "${level}"`)
            .replace('["zone", "host"]', level === 'host' ? '["host"]' : '$&'),
        })),
      );
      const proposal = proposalOf(workspace, cluster);
      const edited = withControlEdits(proposal, orderEdits(proposal, ordersOf(described)) ?? assert.fail());
      assert.ok(edited.ok);
      const { subject } = asked(edited.result.files).described.demand;
      assert.equal(subject.copies.toFixed(1), copies);
      assert.equal(((subject.measured.usedBytes?.value.mid ?? 0) / (1400 * 2 ** 30)).toFixed(1), copies);
    });

  for (const zones of [
    [1, 1, 1],
    [2, 1, 1],
  ])
    it(`where the new stores add the copies that stores in zones of ${zones} could not hold`, () => {
      const { workspace, cluster } = asked(filesOf({ ...usual, zones, replicas: 5, objective: 'host' }));
      const { tried } = toEnd(new WhatIf(workspace, cluster, { language }).remedying());
      assert.ok(tried.length > 0);
      // Each store holds one whole copy today: 70 % of 2,000 GiB.
      for (const { proposal } of tried) {
        const bytes = asked(proposal.files).described.demand.subject.measured.usedBytes?.value.mid ?? 0;
        assert.equal((bytes / (1400 * 2 ** 30)).toFixed(1), '5.0');
      }
    });

  it('where new machines add the copies that isolation by host did not allow', () => {
    const plan = 'observed: { storeUsed: 700 GB }\nobjectives: { survive: host }';
    const files = filesOfShape({ tikv: [1, 1, 1], storesPerMachine: 2, replicas: 5, isIsolated: true }, plan);
    const { workspace, cluster } = asked(
      files.map(({ path, text }) => ({ path, text: text.replace('level: zone', 'level: host') })),
    );
    const { tried } = toEnd(new WhatIf(workspace, cluster, { language }).remedying());
    assert.ok(tried.length > 0);
    // Each machine holds one whole copy today, on two stores.
    for (const { proposal } of tried) {
      const bytes = asked(proposal.files).described.demand.subject.measured.usedBytes?.value.mid ?? 0;
      assert.equal((bytes / 1400e9).toFixed(1), '5.0');
    }
  });

  it('or names the objective that a policy misses with any number of nodes', () => {
    const sql = `CREATE PLACEMENT POLICY p LEADER_CONSTRAINTS="[+zone=z1]" FOLLOWERS=2;
ALTER RANGE global PLACEMENT POLICY=p;`;
    const remediesFor = (repair: string) => {
      const plan = `workload: { data: 6 TB, qps: 1k }\nobserved: { otherFiles: 0 }\nobjectives: { survive: zone, repair: ${repair} }`;
      const { workspace, cluster } = asked(filesOfShape({ tikv: [2, 2, 2], sql }, plan));
      return toEnd(new WhatIf(workspace, cluster, { language }).remedying());
    };
    assert.match(remediesFor('in-place').noRemedy ?? '', /objective is missed.*\bz\d\b/);
    // With fewer stores, the leaders fill z1, but no rule keeps a follower out of it.
    assert.match(
      remediesFor('anywhere, rebuild: zone').tried[0]?.remedy.drawback ?? '',
      /\bopen\b.* one zone/,
    );
  });
});

describe('an order for shared machines has no TiDB to spare', () => {
  for (const [tikv, racks, workload, level] of [
    [[3, 2, 2], 1, 'data: 100 GB, qps: 24k, growth: 0 %', 'zone'],
    [[2, 2, 2], 2, 'data: 400 GB, qps: 44k, growth: 60 %', 'host'],
  ] as const)
    it(`with ${workload}`, () => {
      assertAdviceWorks(
        filesOfShape(
          { tikv, racks, isShared: true },
          `workload: { ${workload} }\nobjectives: { survive: ${level} }`,
        ),
      );
    }).timeout(0);
});
