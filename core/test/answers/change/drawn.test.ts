import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import type { Action, ClusterState } from '#core/answers/actions/action';
import { ruleKey } from '#core/answers/actions/pd-rules';
import { hostPort } from '#core/answers/actions/shell';
import type { Runbook } from '#core/answers/change/runbook';
import { ruleTexts } from '#core/answers/change/state';
import { render } from '#core/base/messages/message';
import { runs } from '../../../../tools/mocha/runs';
import { filesOf, pairs, rulesOf, runningFilesOf, type Shape, secret, storesOf, topologyOf } from './drawn';
import { linesOf, runbookOf } from './written';

/** The labels that PD has for each TiKV of the topology, by its machine. */
function labelsOf({ described, topology }: ClusterState) {
  return Object.fromEntries(
    described.stores.flatMap(({ node, store }) => {
      const server = topology.servers.get(node.id);
      const labels = Object.fromEntries(store.labels.map(({ key, value }) => [key, value]));
      return server?.role === 'tikv' ? [[server.host?.value, labels]] : [];
    }),
  );
}

/** The expected values come from the drawn shapes, and not from the plan's own proof. */
function assertReached({ state, start }: Runbook, today: Shape, wanted: Shape): void {
  const { described, topology, sql } = state;
  const { global, server_configs, ...sections } = topologyOf(wanted);
  assert.deepEqual(
    [...topology.servers.values()].map(({ section, host }) => `${section} ${host?.value}`).sort(),
    Object.entries(sections)
      .flatMap(([section, own]) => own.map(({ host }) => `${section} ${host}`))
      .sort(),
  );
  assert.equal(topology.leaving.size, 0);
  for (const role of ['tikv', 'tidb'] as const) {
    const stored = [...(topology.maps.get(`server_configs > ${role}`) ?? [])];
    assert.deepEqual(
      Object.fromEntries(stored.map(([key, value]) => [key, JSON.parse(value)])),
      server_configs[role],
    );
  }
  // While rules decide the copies, PD keeps these two settings. It only loses an isolation level that may be no label any more.
  const losesIsolation =
    today.hostKey !== wanted.hostKey && (today.rules !== 'none' || today.isolation === today.hostKey);
  const inPd = wanted.rules === 'none' ? wanted : { ...today, ...(losesIsolation && { isolation: '' }) };
  const { replication, schedule } = described.view.config;
  assert.deepEqual(
    [
      described.version,
      replication.maxReplicas,
      replication.locationLabels,
      replication.isolationLevel,
      replication.strictlyMatchLabel,
    ],
    [wanted.version, inPd.replicas, ['zone', wanted.hostKey], inPd.isolation, wanted.isStrict],
  );
  assert.deepEqual(
    [
      schedule.highSpaceRatio,
      schedule.lowSpaceRatio,
      schedule.leaderScheduleLimit,
      schedule.regionScheduleLimit,
    ],
    [...wanted.ratios, wanted.leaderLimit, today.hasDrift ? 77 : 2048],
  );
  const stays = (host: string) =>
    [...topology.servers.values()].some(
      (one) => one.host?.value === host && start.topology.servers.get(one.id) === one,
    );
  const drifted = (host: string) =>
    today.hasDrift && !today.isStrict && stays(host) ? { owner: 'ops' } : {};
  assert.deepEqual(
    labelsOf(state),
    Object.fromEntries(storesOf(wanted).map(({ host, labels }) => [host, { ...labels, ...drifted(host) }])),
  );
  const rules = described.rules?.rules ?? [];
  assert.deepEqual(
    rules
      .filter(({ groupId }) => groupId === 'pd')
      .map(({ id, count, labelConstraints }) => `${id} ${count} ${labelConstraints[0]?.values ?? ''}`)
      .sort(),
    wanted.rules === 'none'
      ? [`default ${wanted.replicas} `]
      : rulesOf(wanted)
          .map(({ id, count, label_constraints }) => `${id} ${count} ${label_constraints[0]?.values}`)
          .sort(),
  );
  assert.equal(rules.map(ruleKey).includes('foreign/copy'), today.hasDrift);
  assert.equal(sql.get('POLICY p'), wanted.followers === 0 ? undefined : `FOLLOWERS=${wanted.followers}`);
}

/** What a rollback must bring back. */
function pictureOf(state: ClusterState, today: Shape) {
  const { described, topology, sql, pdSettings } = state;
  const isThere = (owner: string) => !/:\d+/.test(owner) || topology.servers.has(owner.split(' ')[0] ?? '');
  // Without TiFlash, the tables have no replicas before any statement sets that.
  const implied = today.tiflash.length === 0 ? [['TIFLASH REPLICA', '0'] as const] : [];
  return {
    servers: [...topology.servers.keys()].map(hostPort).sort(),
    leaving: topology.leaving,
    maps: new Map([...topology.maps].filter(([owner, values]) => values.size > 0 && isThere(owner))),
    config: described.view.config,
    rules: ruleTexts(described.rules),
    labels: labelsOf(state),
    // An online setting has no entry until it is set.
    sql: new Map([...implied, ...sql].filter(([name]) => !name.startsWith('CONFIG'))),
    pdSettings,
  };
}

function applied(state: ClusterState, action: Action): ClusterState {
  const result = action.apply(state);
  return 'state' in result
    ? result.state
    : assert.fail(`the rollback is refused: ${render(result.refusal, 'en')}`);
}

/** From the end to the start. Behind a step that destroys something, it goes on from the state before that step. */
function assertRollsBack({ steps, states, start, state: end }: Runbook, today: Shape): void {
  let state = end;
  for (const [at, { rollback, destroys }] of [...steps.entries()].reverse()) {
    const before = states[at - 1] ?? start;
    state = destroys.length > 0 ? before : rollback.reduce(applied, state);
    assert.deepEqual(pictureOf(state, today), pictureOf(before, today));
  }
}

describe('the plan between two drawn TiUP clusters', () => {
  const [[drawn] = []] = fc.sample(pairs, { seed: 1, numRuns: 1 });
  for (const [from, to] of [
    [[], [1, 2]],
    [[1, 2], []],
    [
      [2, 3, 4],
      [1, 2],
    ],
  ])
    it(`goes from ${from?.length} TiFlash nodes to ${to?.length}, and back`, () => {
      assert.ok(drawn && from && to);
      const today = { ...drawn, tiflash: from, isStrict: false, dead: '' } as const;
      const wanted = { ...today, tiflash: to };
      const book = runbookOf(runningFilesOf(today), filesOf(wanted));
      assertReached(book, today, wanted);
      assertRollsBack(book, today);
    });

  it('reaches the wanted one, rolls back and shows no secret, or is refused with a reason', function () {
    this.timeout(0);
    const planned: boolean[] = [];
    fc.assert(
      fc.property(pairs, ([today, wanted]) => {
        const book = runbookOf(runningFilesOf(today), filesOf(wanted));
        const text = linesOf(book).join('\n');
        assert.doesNotMatch(text, new RegExp(`${secret}|\\{\\w+\\}(?<!\\$\\{\\w+\\})|undefined`));
        assert.doesNotMatch(text, /^(?!risk|refused|before).*•/m);
        // All that is drawn has a known procedure.
        assert.doesNotMatch(text, /Not planned/);
        planned.push(book.refusals.length === 0);
        if (book.refusals.length > 0) return assert.match(text, /^refused: .{20,}\ninstead: .{20,}/);
        assertReached(book, today, wanted);
        assertRollsBack(book, today);
      }),
      runs(100),
    );
    const share = planned.filter(Boolean).length / planned.length;
    assert.ok(share > 0.5, `only ${share} of the pairs got a plan`);
  });
});
