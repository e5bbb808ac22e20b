import { strict as assert } from 'node:assert';
import { commandLines } from '#core/answers/actions/action';
import { deleteClaims, workloadOf } from '#core/answers/actions/kubectl';
import { cancelRemoval } from '#core/answers/actions/pd-ctl';
import { commandTargetOf } from '#core/answers/diagnosis/advice/command-target';
import {
  expectPause,
  pausedOperator,
  resumeCaution,
  resumeCommands,
} from '#core/answers/maintenance/steps/paused-operator';
import { render } from '#core/base/messages/message';
import { change } from '#core/commands/change';
import { collect } from '#core/commands/collect';
import { describeCluster } from '#core/model/description/describe';
import { changeSummary } from '#core/present/summaries/change';
import { open } from '#core/workspace/open';
import { commandsOf, type Files, inputFiles, runbookOf } from '../answers/change/written';
import { scriptsOf, wavesOf } from '../answers/maintenance/waves-of';

const quoted = JSON.stringify;
const store = { replicas: 3, storageClassName: 'local-storage', requests: { storage: '100Gi' }, config: {} };
const tidbCluster = (metadata: object = {}, spec: object = {}) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: ${quoted({ name: 'orders', namespace: 'shop', ...metadata })}
spec: ${quoted({ version: 'v8.5.3', pd: store, tikv: store, tidb: { replicas: 2 }, ...spec })}
`;
const group = (kind: string, spec: object = {}) => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: {name: ${kind.toLowerCase()}, namespace: shop}
spec: ${quoted({ cluster: { name: 'orders' }, replicas: 3, template: { spec: { version: 'v8.5.3', ...spec } } })}
`;

const byFlux = { labels: { 'kustomize.toolkit.fluxcd.io/name': 'db' } };
const byHelm = { labels: { 'helm.toolkit.fluxcd.io/name': 'db' } };
const tracking = { 'argocd.argoproj.io/tracking-id': 'db:pingcap.com/TidbCluster:shop/orders' };
const byArgo = { annotations: tracking };
const labelled = { labels: { 'app.kubernetes.io/instance': 'shop-db' } };
const reconcile = 'kustomize.toolkit.fluxcd.io/reconcile';

const deployed = (apiVersion: string, kind: string, spec: object, more: object = {}): Files => ({
  'db/cluster.yaml': tidbCluster(),
  'fleet/db.yaml': `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: db}\nspec: ${quoted(spec)}\n`,
  ...more,
});
const flux = (spec: object, more?: object) =>
  deployed('kustomize.toolkit.fluxcd.io/v1', 'Kustomization', spec, more);
const argo = (spec: object) =>
  deployed('argoproj.io/v1alpha1', 'Application', { source: { path: 'db' }, ...spec });

function describedOf(files: Files) {
  const { proposal } = open(inputFiles(files), {});
  if (!proposal.ok) assert.fail(render(proposal.problem, 'en'));
  return describeCluster(proposal.result.cluster, proposal.result.plan);
}

const patch = (json: object, flag = '') =>
  `kubectl patch -n shop tidbcluster orders${flag} --type merge -p '${quoted(json)}'`;
const manager = ' --field-manager=flux-client-side-apply';
const paused = (value: boolean | null) => ({ spec: { paused: value } });
const suspension = (isOn: boolean) => ({
  annotations: { [reconcile]: isOn ? 'disabled' : null, 'regionwise/suspended': isOn ? 'true' : null },
});

describe('the pause of TiDB Operator 1', () => {
  /** The patches that begin and end the pause. */
  const plain = [patch(paused(true)), patch(paused(null))];
  const kept = [patch(paused(true), manager), patch(paused(null), manager)];
  const unpaused = { paused: false };
  const applied = { 'kubectl.kubernetes.io/last-applied-configuration': quoted({ spec: unpaused }) };
  const rows: readonly (readonly [string, Files, patches: readonly string[], says: RegExp | undefined])[] = [
    ['no tool', tidbCluster(), plain, undefined],
    ['the label that plain Helm sets too', tidbCluster(labelled), plain, undefined],
    ['the label of a Kustomization', tidbCluster(byFlux), kept, /^Flux manages/],
    ['a Kustomization among the files', flux({ path: './db' }), kept, /^Flux manages/],
    [
      'a Kustomization that renames',
      flux({ path: './db', targetNamespace: 'shop', commonMetadata: labelled }),
      kept,
      /^Flux manages/,
    ],
    [
      'a Kustomization of an overlay',
      flux(
        { path: './prod' },
        {
          'db/kustomization.yaml': 'resources: [cluster.yaml]',
          'prod/kustomization.yaml': 'resources: [../db]',
        },
      ),
      kept,
      /^Flux manages/,
    ],
    ['a Kustomization of another folder', flux({ path: './web' }), plain, undefined],
    [
      'a Kustomization that states the field',
      tidbCluster(byFlux, unpaused),
      [true, false].map((isOn) => patch({ metadata: suspension(isOn), ...paused(isOn) }, manager)),
      /also suspends Flux/,
    ],
    [
      'a Kustomization that the user has suspended',
      tidbCluster({ ...byFlux, annotations: { [reconcile]: 'disabled' } }, unpaused),
      [patch(paused(true), manager), patch(paused(false), manager)],
      /^Flux manages/,
    ],
    ['a HelmRelease', tidbCluster(byHelm), plain, /^Flux manages/],
    ['a HelmRelease that states the field', tidbCluster(byHelm, unpaused), [], /values .* HelmRelease/],
    ['Argo CD’s annotation', tidbCluster(byArgo), plain, /^Argo CD manages/],
    ['an Application among the files', argo({}), plain, /^Argo CD manages/],
    ['an Application that states the field', tidbCluster(byArgo, unpaused), [], /^Argo CD would .* in Git/],
    [
      'an Application that has applied the field',
      tidbCluster({ annotations: { ...tracking, ...applied } }),
      [],
      /in Git/,
    ],
    [
      'an Application that replaces objects',
      argo({ syncPolicy: { syncOptions: ['Replace=true'] } }),
      [],
      /in Git/,
    ],
  ];
  for (const [name, files, patches, says] of rows)
    it(`lasts under ${name}`, () => {
      const described = describedOf(files);
      const access = commandTargetOf(described, []);
      const { take, undo } = pausedOperator({ described, down: new Set(), forMs: 0, waves: [] });
      const commands = [...take(access).chain, ...undo(access).chain];
      assert.deepEqual(
        commands.filter((line) => line.includes(' patch ')),
        patches,
      );
      // An edit in Git has no command, so the step checks that it has arrived.
      if (patches.length === 0) assert.deepEqual(take(access).chain, expectPause(described, access));
      const ofTool = take(access)
        .cautions.map((one) => render(one, 'en'))
        .find((text) => /Flux|Argo/.test(text));
      if (says) assert.match(ofTool ?? '', says);
      else assert.equal(ofTool, undefined);
    });

  for (const [name, metadata, command] of [
    ['no tool', {}, patch(paused(null))],
    ['the user’s own suspension', { annotations: { [reconcile]: 'disabled' } }, patch(paused(null), manager)],
    [
      'the suspension of an earlier job',
      suspension(true),
      patch({ metadata: suspension(false), ...paused(null) }, manager),
    ],
  ] as const)
    it(`is ended as a leftover with ${name}`, () => {
      const described = describedOf(tidbCluster(metadata, { paused: true }));
      assert.deepEqual(resumeCommands(described, commandTargetOf(described, [])), [command]);
      assert.equal(resumeCaution(described) === undefined, name === 'no tool');
    });
});

describe('the instance label of a TidbCluster', () => {
  const selected = (lines: readonly string[]) => [
    ...new Set(lines.join('\n').match(/(?<=io\/instance(?:=|":"))[\w-]+/g)),
  ];

  it('selects the Pods of a wave', () => {
    assert.deepEqual(selected(scriptsOf(wavesOf(tidbCluster(labelled)))), ['shop-db']);
  });

  it('selects the claims in advice', () => {
    const access = commandTargetOf(describedOf(tidbCluster(labelled)), []);
    assert.deepEqual(selected(commandLines([deleteClaims(workloadOf(access, 'pd'))], access)), ['shop-db']);
  });

  it('is not shared with interim Pods, whose claims a change deletes', () => {
    const inPool = (pool: string) => tidbCluster(labelled, { tikv: { ...store, nodeSelector: { pool } } });
    assert.deepEqual(selected(commandsOf(runbookOf(inPool('a'), inPool('b')))), [
      'orders-interim',
      'shop-db',
    ]);
  });

  it('keeps a change from deleting the claims of another TidbCluster with the same label', () => {
    const joined = tidbCluster({ name: 'more', ...labelled }, { pd: undefined, cluster: { name: 'orders' } });
    const inPool = (pool: string) => ({
      'orders.yaml': tidbCluster(labelled, { tikv: { ...store, nodeSelector: { pool } } }),
      'more.yaml': joined,
    });
    const { refusals } = runbookOf(inPool('a'), inPool('b'));
    assert.match(refusals.map(({ reason }) => render(reason, 'en')).join(), /volume claims of both/);
  });
});

describe('the port of a PDGroup', () => {
  const groups = (port: number) =>
    [group('PD', { server: { ports: { client: { port } } } }), group('TiKV'), group('TiDB')].join('---\n');

  it('reaches pd-ctl and curl', () => {
    const collected = collect(inputFiles(groups(12379)), { language: 'en' });
    const access = commandTargetOf(describedOf(groups(12379)), []);
    for (const text of [
      quoted(collected),
      scriptsOf(wavesOf(groups(12379))).join('\n'),
      cancelRemoval({ ...access, version: 'v5.4.0' }, { address: 'a', id: 1 }).join(),
    ]) {
      assert.match(text, /http:\/\/127\.0\.0\.1:12379/);
      assert.doesNotMatch(text, /:2379/);
    }
  });

  it('needs no flag if it is the usual one', () => {
    assert.doesNotMatch(quoted(collect(inputFiles(groups(2379)), { language: 'en' })), /127\.0\.0\.1/);
  });
});

describe('a change of a managed cluster', () => {
  const larger = tidbCluster({}, { tidb: { replicas: 3 } });
  for (const [tool, today, wanted] of [
    ['Flux', tidbCluster(byFlux), larger],
    ['Argo CD', tidbCluster(byArgo), larger],
    [undefined, tidbCluster(), larger],
    [undefined, tidbCluster(byFlux), tidbCluster()],
  ] as const)
    it(`asks for commits under ${tool ?? 'no tool, or without steps'}`, () => {
      const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, { language: 'en' });
      const result = answer.ok ? answer.result : assert.fail(render(answer.problem, 'en'));
      const toolsIn = (texts: unknown) => [...new Set(quoted(texts).match(/Flux|Argo CD/g))];
      assert.equal(result.outcome.status, 'ok');
      assert.deepEqual(toolsIn(changeSummary(result, 'en').statements), tool ? [tool] : []);
      assert.deepEqual(toolsIn(result.steps.map(({ before }) => before)), tool ? [tool] : []);
    });

  it('keeps only the annotation of a restart from Flux, because the other edits go into Git', () => {
    const config = { tidb: { replicas: 2, config: 'token-limit = 500' } };
    const patches = commandsOf(runbookOf(tidbCluster(byFlux), tidbCluster({}, config))).filter((line) =>
      line.includes(' patch '),
    );
    assert.deepEqual(
      patches.map((line) => [line.includes('restartedAt'), line.includes(manager)]),
      [
        [false, false],
        [true, true],
      ],
    );
  });
});
