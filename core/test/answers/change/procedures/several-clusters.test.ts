import { strict as assert } from 'node:assert';
import { type ClusterAccess, type Command, commandLines } from '#core/answers/actions/action';
import { writingRunbook } from '#core/answers/change/plan';
import type { Runbook } from '#core/answers/change/runbook';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import type { Json } from '#core/base/text/json/value';
import { runbookRequest } from '#core/commands/change';
import { filesOf, type Manifests, objectsOf, yamlOf } from '../manifest-pairs';
import { opened } from '../written';

const names = ['a', 'b', 'c'];

/** Returns the same edit, or one made from the name, for each of the three TidbClusters. */
function each(spec: Json | ((name: string) => Json)): Manifests {
  return Object.fromEntries(
    names.map((name) => [`TidbCluster ${name}`, { spec: typeof spec === 'function' ? spec(name) : spec }]),
  );
}

const base = each((name) => ({
  version: 'v8.5.0',
  configUpdateStrategy: 'RollingUpdate',
  ...(name === 'a' ? {} : { cluster: { name: 'a' } }),
  nodeSelector: { 'topology.kubernetes.io/zone': name },
  pd: { replicas: 1, config: '[replication]\nlocation-labels = ["topology.kubernetes.io/zone"]\n' },
  tikv: { replicas: 3, requests: { storage: '1Ti' } },
  tidb: { replicas: 2 },
}));

function runbook(from: Manifests, to: Manifests): Runbook {
  const files = (...edits: Manifests[]) => filesOf(yamlOf(objectsOf(base, edits)));
  const { proposal, sides } = opened({ today: files(from), wanted: files(from, to) });
  return toEnd(writingRunbook(sides, { ...runbookRequest(proposal, sides, 'en'), check: () => undefined }));
}

/** Returns a word for each patch and each wait. `&&` shows that a failure stops the next one, and `;` that it does not. */
function outline(commands: readonly Command[], access: ClusterAccess): string {
  const word = (line: string) =>
    /^kubectl patch .* tidbcluster (\w)/.exec(line)?.[1] ??
    (line.startsWith('until_rolled')
      ? `(${[...line.matchAll(/statefulset\/(\S+)/g)].map(([, name]) => name)})`
      : line.startsWith('kubectl wait')
        ? `(${/replicas\}=(\d+)/.exec(line)?.[1] ?? 0})`
        : []);
  return commandLines(commands, access)
    .map((command) => command.split(' &&\n  ').flatMap(word).join(' && '))
    .filter(Boolean)
    .join(' ; ');
}

const rolls = (order: string, ...keys: string[]) =>
  [...order].map((name) => `${name} && (${keys.map((key) => `${name}-${key}`)})`).join(' && ');
const restarts = (order: string) =>
  [...order].map((name) => `${name} && ${rolls(name, 'tidb')}`).join(' && ');
const scales = (order: string, count: number) =>
  [...order].map((name) => `${name} && (${count})`).join(' && ');
const memory = each({ tikv: { limits: { memory: '40Gi' } } });
const setting = each({ tidb: { config: 'token-limit = 2000\n' } });
const upgrade = each({ version: 'v8.5.1' });
const upgraded = [rolls('abc', 'pd'), rolls('abc', 'tikv'), rolls('abc', 'pd', 'tikv', 'tidb')].join(' && ');

describe('a change of several TidbClusters', () => {
  const rows: readonly (readonly [
    string,
    from: Manifests,
    to: Manifests,
    steps: string,
    rollback: string,
  ])[] = [
    ['more memory', {}, memory, rolls('abc', 'tikv'), rolls('cba', 'tikv')],
    ['a setting', {}, setting, rolls('abc', 'tidb'), rolls('cba', 'tidb')],
    ['a restart by hand', each({ configUpdateStrategy: null }), setting, restarts('abc'), restarts('cba')],
    [
      'a shared field',
      {},
      each({ timezone: 'Asia/Shanghai' }),
      rolls('abc', 'pd', 'tikv', 'tidb'),
      rolls('cba', 'pd', 'tikv', 'tidb'),
    ],
    ['a field that restarts nothing', {}, each({ tikv: { maxFailoverCount: 1 } }), 'a ; b ; c', 'c ; b ; a'],
    ['an upgrade', {}, upgrade, upgraded, ''],
    [
      'an upgrade that drops a version of PD',
      each({ pd: { version: 'v8.5.0' } }),
      each({ version: 'v8.5.1', pd: { version: null } }),
      upgraded,
      '',
    ],
    [
      'another registry',
      {},
      each({ tikv: { baseImage: 'mirror.example/tikv' } }),
      rolls('abc', 'tikv'),
      rolls('cba', 'tikv'),
    ],
    ['fewer TiKV', {}, each({ tikv: { replicas: 2 } }), scales('cba', 2), scales('abc', 3)],
    ['more TiKV', {}, each({ tikv: { replicas: 4 } }), scales('abc', 4), scales('cba', 3)],
    [
      'the first TiCDC',
      {},
      each({ ticdc: { replicas: 1 } }),
      'a && b && c',
      [...'cba'].map((name) => `${name} && (0) && ${name}`).join(' && '),
    ],
  ];
  for (const [name, from, to, forward, back] of rows)
    it(`takes the right turns for ${name}`, () => {
      const { steps, refusals } = runbook(from, to);
      assert.deepEqual(
        refusals.map(({ reason }) => render(reason, 'en')),
        [],
      );
      assert.deepEqual(
        steps.map(({ commands, rollback, access }) => [outline(commands, access), outline(rollback, access)]),
        [[forward, back]],
      );
    });

  const linesOf = ({ steps }: Runbook) =>
    steps
      .flatMap(({ commands, rollback, access }) =>
        [commands, rollback].flatMap((one) => commandLines(one, access)),
      )
      .join('\n')
      .split('\n');

  it('sets spec.version only with the last component', () => {
    const patches = linesOf(runbook({}, upgrade)).flatMap(
      (line) => /tidbcluster b .*'(.*)'/.exec(line)?.[1] ?? [],
    );
    assert.deepEqual(patches, [
      '{"spec":{"pd":{"version":"v8.5.1"}}}',
      '{"spec":{"tikv":{"version":"v8.5.1"}}}',
      '{"spec":{"version":"v8.5.1","pd":{"version":null},"tikv":{"version":null}}}',
    ]);
  });

  for (const [name, from, hasContexts, tier = ''] of [
    ['one Kubernetes cluster', {}, false],
    ['one domain', each({ clusterDomain: 'cluster.local' }), false, ' @all'],
    ['acrossK8s', each({ acrossK8s: true }), true],
    ['different domains', each((one) => ({ clusterDomain: `${one}.example` })), true, ' @all'],
  ] as const)
    it(`names ${hasContexts ? 'the' : 'no'} context of each object with ${name}${tier}`, () => {
      for (const to of [memory, each({ tikv: { replicas: 2, requests: { storage: '2Ti' } } })])
        for (const line of linesOf(runbook(from, to))) {
          const owner = /tidbcluster[ /](\w)/.exec(line)?.[1]?.toUpperCase() ?? '';
          assert.ok(
            hasContexts ? line.includes(`--context \${CONTEXT_${owner}`) : !line.includes('--context'),
            line,
          );
        }
    });

  it('refuses to replace the Pods of PD in all of them at once', () => {
    const moved = each((name) => ({ pd: { nodeSelector: { 'topology.kubernetes.io/zone': `${name}2` } } }));
    const reasons = runbook({}, moved).refusals.map(({ reason }) => render(reason, 'en'));
    assert.match(reasons.join(), /Each would lose a member at the same time/);
  });
});
