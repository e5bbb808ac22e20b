import { strict as assert } from 'node:assert';
import { change, simulate, survive, why } from '#core/index';
import { statusMarks } from '#core/model/results/outcome';
import { surviveSummary } from '#core/present/summaries/survive';
import { zoned } from '../../cluster-of';
import { describedIn } from '../../generate/reshape/clusters';
import { size } from '../../lazy-size/library';

/** Three zones of three stores. A store's replicas must stay in its zone, so a repair needs a fill of 74 % × 2/3. */
function filesOf(plan: string, isolation = 'zone', perZone = 3) {
  return [
    { path: 'a.yaml', text: zoned(3, perZone, { 'replication.isolation-level': isolation }) },
    { path: 'a.plan.yaml', text: `version: v8.5.1\n${plan}\n` },
  ];
}

function simulated(plan: string, fail: string) {
  const answer = simulate(filesOf(plan), { fail, untilMs: 60_000 });
  assert.ok(answer.ok);
  return answer.result.outcome;
}

const filled = (percent: number) => `observed: { storeUsed: ${percent} % }`;
const disks = (size: string) => `hardware: { tikv: { disk: ${size} } }`;

describe('disks of which only the fill or only the size is known', () => {
  for (const [plan, mark, passesRequire, tier = ''] of [
    [filled(49), '✓', true],
    [filled(51), '▲', true],
    [`${filled(54)}\nobjectives: { repair: replace }`, '✓', true, ' @all'],
    // Three stores have joined since, so the disks are 72 % × 6/9 full.
    ['observed: { storeUsed: 72 %, nodes: { tikv: 6 } }', '✓', true, ' @all'],
    // A third replica was added since, so they are 40 % × 3/2 full.
    ['observed: { storeUsed: 40 %, replicas: 2 }', '▲', true],
    // PD stops at 80 %, of which ext4 reserves 5. TiKV stops at 95 %.
    [`${filled(73)}\nobjectives: { repair: replace }`, '✓', true, ' @all'],
    [`${filled(77)}\nobjectives: { repair: replace }`, '▲', true],
    [filled(81), '▲', true, ' @all'],
    [filled(96), '✕', false],
    // The reserve and its placeholder file take 5 + 1 GiB.
    [disks('6 GiB'), '?', false],
    [`${disks('6 GiB')}\nworkload: { sizeOnDisk: 1 MB }`, '✕', false],
    [disks('7 GiB'), '✓', true, ' @all'],
  ] as const)
    it(`get ${mark} with ${JSON.stringify(plan)}${tier}`, () => {
      const answer = survive(filesOf(plan), { require: 'zone' });
      assert.ok(answer.ok);
      assert.equal(statusMarks[answer.result.outcome.status], mark);
      assert.equal(answer.result.safety?.answer === 'safe', passesRequire);
      assert.equal(statusMarks[simulated(plan, 'host=z1h2').status], mark);
    });

  for (const [percent, mark, cell, tier = ''] of [
    [49, '✓', 'automatic', ' @all'],
    [51, '▲', 'no room'],
    [81, '▲', 'no room', ' @all'],
  ] as const)
    it(`get ${mark} at ${percent} % from why, and in the table of survive${tier}`, () => {
      const files = filesOf(filled(percent));
      const [explained, survived] = [why(files, { fail: 'host=z1h2' }), survive(files)];
      assert.ok(explained.ok && survived.ok);
      assert.equal(statusMarks[explained.result.outcome.status], mark);
      assert.ok(
        JSON.stringify(surviveSummary(survived.result, { language: 'en' })).includes(`${mark} ${cell}`),
      );
    });

  it('get no ✓ from why if the plan keeps no room, because nothing has judged the repair', () => {
    const plan = `${filled(70)}\nworkload: { data: 3 TB }\nobjectives: { repair: replace }`;
    const answer = why(filesOf(plan), { fail: 'host=z1h2' });
    assert.equal(answer.ok && answer.result.outcome.status, 'unknown');
  });

  it('get no ✓ for the repair of a whole zone in the other two, at 54 %', () => {
    const answer = survive(filesOf(filled(54), 'host'), { require: 'zone' });
    assert.ok(answer.ok);
    const [zone] = answer.result.levels.find(({ level }) => level === 'zone')?.failures ?? [];
    assert.deepEqual(
      zone?.breaches.map(({ cause }) => cause),
      ['no-room'],
    );
  });

  for (const [percent, fail, mark] of [
    // Nothing is rebuilt after these two losses.
    [70, 'pd=10.0.1.1:2379', '✓'],
    [70, 'zone=z1', '✓'],
    // The zone's last store gets three times its data.
    [24, 'host=z1h2,host=z1h3', '✓'],
    [26, 'host=z1h2,host=z1h3', '▲'],
  ] as const)
    it(`get ${mark} at ${percent} % without ${fail}`, () =>
      assert.equal(statusMarks[simulated(filled(percent), fail).status], mark));
});

describe('disks that are low on space only with the reserve of ext4', () => {
  // PD stops at 80 %, of which ext4 reserves 5. The plan keeps no room for a repair, so only the fill can give a mark.
  for (const [percent, observed, hardware, mark, tier = ''] of [
    [74, '', '', '✓'],
    [76, '', '', '▲'],
    [76, '', disks('1 TB'), '▲', ' @all'],
    [79, ', otherFiles: 0', disks('1 TB'), '✓', ' @all'],
    // TiKV refuses writes from 95 % on, and an assumed reserve does not prove that.
    [92, '', '', '▲', ' @all'],
  ] as const)
    it(`get ${mark} at ${percent} %${observed} from survive and simulate, ${hardware ? 'with' : 'without'} a size${tier}`, () => {
      const plan = `observed: { storeUsed: ${percent} %${observed} }\nobjectives: { repair: replace }\n${hardware}`;
      const survived = survive(filesOf(plan));
      assert.ok(survived.ok);
      const outcomes = [
        survived.result.outcome,
        simulated(plan, 'zone=z1'),
        simulated(plan, 'pd=10.0.1.1:2379'),
      ];
      assert.deepEqual(
        outcomes.map(({ status }) => statusMarks[status]),
        [mark, mark, mark],
      );
    });

  it('have the stated fill in why, where PD gives them no replica', () => {
    const files = filesOf(`${filled(77)}\n${disks('1 TB')}`);
    const [address = ''] = describedIn(files).stores.map(({ node }) => node.id);
    const answer = why(files, { store: address });
    assert.ok(answer.ok && answer.result.store);
    const { capacityBytes, availableBytes, reservedBytes = 0, takesPeers } = answer.result.store;
    assert.equal(Math.round((capacityBytes - availableBytes - reservedBytes) / 1e10), 77);
    assert.match(takesPeers.map(({ sentence }) => sentence).join(), /82(\.\d)? % of 1 TB used or reserved/);
  });
});

describe('disks that are nearly full', () => {
  for (const [percent, isRefusing, tier = ''] of [
    [90, false, ' @all'],
    [96, true],
  ] as const)
    it(`${isRefusing ? 'keep' : 'do not keep'} an upgrade at ${percent} % from promising service${tier}`, () => {
      const today = filesOf(filled(percent), 'zone', 1);
      const answer = change(
        today,
        today.map(({ path, text }) => ({ path, text: text.replace('v8.5.1', 'v8.5.2') })),
      );
      assert.ok(answer.ok);
      const { headline, reason } = answer.result.outcome;
      assert.equal(/refuses writes/.test(`${headline} ${reason}`), isRefusing, `${headline} ${reason}`);
    });

  it('are described by the sum of their parts', () => {
    const answer = size(filesOf(`${disks('1 TB')}\nobserved: { storeUsed: 400 GB, otherFiles: 450 GB }`));
    assert.match(answer.ok ? `${answer.result.diskContents?.seen}` : '', /85 % full.* only 40 %/);
  });
});
