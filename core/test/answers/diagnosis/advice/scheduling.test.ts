import { strict as assert } from 'node:assert';
import { printedCommands } from '#core/answers/change/step-result';
import { simulate } from '#core/commands/simulate';
import { why } from '#core/commands/why';
import { podsInOutage } from '#core/model/description/failures/pods-in-outage';
import { describedIn } from '../../../generate/reshape/clusters';
import { tidbCluster, zone } from '../../change/moved-pods';
import { inputFiles, runbookOf } from '../../change/written';

const host = 'kubernetes.io/hostname';

function spread(tikv: number, maxSkew = 1, plan = 'sites: [a, b, c]') {
  const pod = { topologySpreadConstraints: [{ topologyKey: zone, maxSkew }, { topologyKey: host }] };
  return { 'db.yaml': tidbCluster({ tikv, pod, storageClassName: 'local-storage' }), 'db.plan.yaml': plan };
}

const located = `sites: [a, b, c]\nhosts: { ${[...'cbaa'].map((name, at) => `orders-tikv-${at}: { labels: { zone: ${name} } }`)} }`;

function storesOf(count: number, skew = 1) {
  const { kubernetes = assert.fail() } = describedIn(inputFiles(spread(count, skew))).demand.subject.cluster;
  return { kubernetes, set: kubernetes.podSets.find(({ role }) => role === 'tikv') ?? assert.fail() };
}

describe('Pods while Nodes are lost', () => {
  // The lost zone counts 0, so each of the other two may have `skew` Pods. A real scheduler showed the rows with skew 1.
  for (const [count, skew, room, blocksRestart, blocksReturn] of [
    [3, 1, 0, false, false],
    [6, 1, 0, true, true],
    [3, 2, 2, false, false],
    [6, 2, 0, false, false],
  ] as const)
    it(`${count} stores with skew ${skew} have room for ${room} without a zone`, () => {
      const { kubernetes, set } = storesOf(count, skew);
      const pods = podsInOutage(kubernetes, { zones: ['a'], pods: new Set() })(set) ?? assert.fail();
      assert.deepEqual(
        [
          pods.room(5),
          pods.blocksRestart('zonal'),
          pods.blocksReturn(count / 3, 'zonal'),
          pods.gainsByDeletion(5),
        ],
        [room, blocksRestart, blocksReturn, true],
      );
    });

  // The failover Pod may take the store's Node. Only a zonal volume can then move on to an empty one.
  for (const [volume, isBlocked] of [
    ['local', true],
    ['zonal', false],
    ['shared', false],
  ] as const)
    it(`failover ${isBlocked ? 'can' : 'cannot'} keep one of 3 stores from its ${volume} volume`, () => {
      const { kubernetes, set } = storesOf(3);
      const pods = podsInOutage(kubernetes, { zones: ['a'], pods: new Set() })(set);
      assert.equal(pods?.blocksReturn(1, volume), isBlocked);
    });

  it('a local volume keeps a restarted Pod from leaving its cordoned Node', () => {
    const { kubernetes, set } = storesOf(3);
    const nodes = ['a1', 'b1', 'c1', 'b2'].map((name) => ({
      name,
      labels: new Map(Object.entries({ [zone]: name.charAt(0), [host]: name })),
      closed: name === 'b1' ? ('cordoned' as const) : undefined,
    }));
    const nodeOfPod = new Map(set.instances.map((id, at) => [id, nodes[at]?.name ?? '']));
    const pods = podsInOutage({ ...kubernetes, nodes, nodeOfPod }, { zones: ['a'], pods: new Set() })(set);
    assert.deepEqual([pods?.blocksRestart('local'), pods?.blocksRestart('zonal')], [true, false]);
  });

  for (const [spare, room] of [
    ['a2', 1],
    ['b2', 0],
  ] as const)
    it(`the spare Node ${spare} has room for ${room} after the loss of a1`, () => {
      const { kubernetes, set } = storesOf(3);
      const names = ['a1', 'b1', 'c1', spare];
      const nodes = names.map((name) => ({
        name,
        labels: new Map(Object.entries({ [zone]: name.charAt(0), [host]: name })),
      }));
      const nodeOfPod = new Map(set.instances.map((id, at) => [id, names[at] ?? '']));
      const loss = { zones: [], pods: new Set(['orders-tikv-0']) };
      assert.equal(podsInOutage({ ...kubernetes, nodes, nodeOfPod }, loss)(set)?.room(1), room);
    });
});

describe('the steps on Kubernetes', () => {
  const guessedName = /(?:delete|store_id|annotate)[^"]*orders-\w+-\d/;
  for (const [name, files, fail, has, lacks] of [
    [
      'name the price of deleting Nodes',
      spread(3),
      'zone=a',
      /stay Pending.*delete node -l \S+=a".*weakens/,
      /PD fills it/,
    ],
    ['delete no guessed Pod', spread(6), 'zone=a', /Look up which Pods.*LOST_TIKV_2/, guessedName],
    [
      'recover from no guessed Pod',
      spread(3),
      'zone=a,zone=b',
      /Look up which Pods.*pd-recover/,
      guessedName,
    ],
    ['name a located Pod', spread(4, 1, located), 'zone=c', /store_gone orders-tikv-0/, /LOST_TIKV/],
    [
      'check the zones after a lost Node',
      spread(3),
      'orders-tikv-1',
      /store_gone.*zones_even \S+ 3 orders-tikv-3/,
      /New Pods/,
    ],
  ] as const)
    it(name, () => {
      const text = JSON.stringify(why(inputFiles(files), { language: 'en', fail }));
      assert.match(text, has);
      assert.doesNotMatch(text, lacks);
    });

  it('delete no Nodes of a zone that only may be lost', () => {
    const rows = ['Error', 'Running', 'Running', 'Running'].map(
      (status, at) => `orders-tikv-${at}   ${Math.sign(at)}/1     ${status.padEnd(7)}   0          1d`,
    );
    const pods = ['NAME            READY   STATUS    RESTARTS   AGE', ...rows].join('\n');
    const text = JSON.stringify(
      why(inputFiles({ ...spread(4, 1, located), 'pods.txt': pods }), { language: 'en' }),
    );
    assert.match(text, /only if all Nodes of c are lost.*stay Pending/);
    assert.doesNotMatch(text, /delete node -l/);
  });

  // PD fails over after 5 minutes, and a store after 35.
  for (const [minutes, roles] of [
    [2, undefined],
    [10, 'PD'],
    [36, 'PD and TiKV'],
  ] as const)
    it(`check ${roles ?? 'nothing'} after a zone was away for ${minutes} minutes`, () => {
      const answer = simulate(inputFiles(spread(6)), {
        language: 'en',
        fail: 'zone=a',
        healsMs: minutes * 60_000,
        seed: 1,
      });
      assert.ok(answer.ok);
      assert.equal(answer.result.repair?.pods, roles && 'displaced');
      assert.equal(
        /Check the zones of (.*?) after/.exec(JSON.stringify(answer.result.verdict.next))?.[1],
        roles,
      );
    });

  for (const [name, plan, first] of [
    ['check assumed zones', undefined, /zones_even \S+ 3 orders-tikv-3 &&\s+kubectl patch/],
    ['trust stated zones', located, /^kubectl patch/],
  ] as const)
    it(`${name} before a scale-in`, () => {
      const [step = assert.fail()] = runbookOf(spread(4, 1, plan), spread(3)).steps;
      assert.match(printedCommands(step.commands, step.access)[0] ?? '', first);
    });
});
