import { strict as assert } from 'node:assert';
import type { CodeAction, Diagnostic, InlayHint, WorkspaceEdit } from 'vscode-languageserver';
import type { ClustersAnswer, OverviewRowsAnswer } from '#server/protocol/clusters';
import type { ReportAction } from '#server/protocol/report-action';
import type { ReportPage } from '#server/protocol/report-page';
import type { SimulateAnswer } from '#server/protocol/requests';
import { LanguageClient } from '../language-client';
import { type Files, sample, Tree, uriOf } from './tree';

const [base, basePlan] = ['base/tidb-cluster.yaml', 'base/tidb-cluster.plan.yaml'];
const [prod, patch] = ['overlays/prod/kustomization.yaml', 'overlays/prod/sizes.yaml'];
const [staging, stagingPlan] = [
  'overlays/staging/kustomization.yaml',
  'overlays/staging/tidb-cluster.plan.yaml',
];
const sites = 'sites: [eu-west-1a, eu-west-1b, eu-west-1c]\n';

/** Production holds 1 TiB on six disks of 2 TiB. */
const healthy: Files = {
  ...sample,
  'overlays/prod/tidb-cluster.plan.yaml': `${sites}workload: { sizeOnDisk: 1 TiB, qps: 4000 }\n`,
};

/** These overlays leave two TiKV for three replicas. */
const twoStores = '- op: replace\n  path: /spec/tikv/replicas\n  value: 2\n';
const withJsonPatch: Files = {
  'overlays/qa/kustomization.yaml':
    'resources: [../../base]\npatches:\n  - { path: few.yaml, target: { kind: TidbCluster } }\n',
  'overlays/qa/few.yaml': twoStores,
};
const withFlux: Files = {
  'fleet/edge/orders.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: orders }
spec:
  path: ./base
  patches:
    - target: { kind: TidbCluster }
      patch: |
${twoStores.replace(/^(?=.)/gm, '        ')}`,
};
const everything = { ...healthy, ...withJsonPatch, ...withFlux };

async function mistakesIn(tree: Tree, path: string): Promise<string[]> {
  const { items } = await tree.ask<{ items: Diagnostic[] }>('textDocument/diagnostic', path);
  return items
    .filter(({ severity = 1 }) => severity <= 2)
    .map(({ range, code }) => `${tree.lineAt(path, range.start.line)} ← ${code}`);
}

async function firstLens(tree: Tree, path: string): Promise<string | undefined> {
  return (await tree.lenses(path))[0]?.command?.title;
}

function at(tree: Tree, path: string, text: string) {
  const position = tree.client.position(tree.open(path), text);
  return { position, range: { start: position, end: position } };
}

describe('language server: the files of an overlay', () => {
  const fewStores = [/← ✕ .* \| Simulate… \| Report$/, /^- op: replace ← ✕ .*\d TiKV.* 2\b/];
  const tooFew = ['value: 2 ← replicas/more-than-stores'];
  const rows: [path: string, lenses: RegExp[], mistakes: string[]][] = [
    [patch, [/← ✓ .*\bzone .* Simulate…/, /^tikv: ← .*6\b/], []],
    [prod, [/← ✓ .*\bzone .* Simulate…/, /^resources: ← .*TiKV/], []],
    [
      staging,
      [/← ✕ .*stops service/, /^- op: replace ← ✕ .*3 PD.* 1\b/, /^resources: ← ✓ 3 TiKV/],
      ['value: 1 ← pd/single-member'],
    ],
    ['overlays/qa/few.yaml', [/← ✕ .* Simulate…/, /^path: .* ← ✕ .*\d TiKV.* 2\b/], tooFew],
    ['fleet/edge/orders.yaml', fewStores, tooFew],
    ['base/kustomization.yaml', [/← Used by ✕ \w+, ✕ \w+, ✓ prod$/], []],
  ];
  for (const [path, lenses, mistakes] of rows)
    it(`has lenses and findings in ${path}`, () =>
      Tree.use(everything, async (tree) => {
        const shown = await tree.rows(path);
        assert.equal(shown.length, lenses.length, shown.join('\n'));
        for (const [index, row] of lenses.entries()) assert.match(shown[index] ?? '', row);
        assert.deepEqual(await mistakesIn(tree, path), mistakes);
      }));

  it('names the clusters of a kustomization that has two', () =>
    Tree.use(
      {
        ...healthy,
        'base/kustomization.yaml': 'resources: [tidb-cluster.yaml, stock.yaml]\n',
        'base/stock.yaml': healthy[base]?.replace('name: orders', 'name: stock') ?? '',
        [prod]: healthy[prod]?.replace('namePrefix: prod-', '') ?? '',
      },
      async (tree) => {
        const starts = (await tree.rows(prod)).map((row) => /← ([^|:]*)/.exec(row)?.[1]?.trim());
        assert.deepEqual(starts, ['orders', 'stock', 'orders TiKV', 'stock TiKV']);
      },
    ));

  it('offers no keys of a topology in a kustomization', () =>
    Tree.use(healthy, async (tree) => {
      const { items } = await tree.ask<{ items: unknown[] }>(
        'textDocument/completion',
        prod,
        at(tree, prod, 'resources'),
      );
      assert.deepEqual(items, []);
    }));

  it('is silent in the kustomization of another application', () =>
    Tree.use({ ...sample, 'web/kustomization.yaml': 'resources: [gone.yaml]\n' }, async (tree) => {
      assert.deepEqual(await tree.rows('web/kustomization.yaml'), []);
      assert.deepEqual(await mistakesIn(tree, 'web/kustomization.yaml'), []);
    }));

  for (const path of [prod, patch])
    it(`pushes no finding for ${path} while a slow disk is read`, () =>
      Tree.use(
        healthy,
        async (tree) => {
          await tree.client.diagnostics(tree.open(path));
          await tree.lenses(path);
          const pushed = tree.client.published.flatMap(({ diagnostics }) => diagnostics);
          assert.deepEqual(
            pushed.filter(({ severity = 1 }) => severity <= 2),
            [],
          );
        },
        { beforeRead: () => new Promise((resume) => setTimeout(resume, 20)) },
      ));

  it('reports a patch that is missing', () =>
    Tree.use(healthy, async (tree) => {
      tree.client.edit(tree.open(prod), 'sizes.yaml', 'size.yaml');
      assert.deepEqual(await mistakesIn(tree, prod), ['- path: size.yaml ← kustomize/build']);
      assert.match((await firstLens(tree, prod)) ?? '', /^[✕?] .*\bbuilt$/);
    }));

  it('asks to open the base if it cannot read files', async () => {
    const client = await LanguageClient.ready({ here: true, lacksDisk: true });
    const open = (path: string) => client.openAt(uriOf(path), healthy[path] ?? '');
    const ofKustomize = async () =>
      (await client.pull(uriOf(prod))).items.filter(({ code }) => code === 'kustomize/build');
    [prod, patch].map(open);
    assert.match(String((await ofKustomize())[0]?.message), /^Open “\/repo\/base”/);
    [base, 'base/kustomization.yaml'].map(open);
    assert.deepEqual(await ofKustomize(), []);
    await client.stop();
  });

  it('simulates a failure, and marks only the lines of the overlay', () =>
    Tree.use(healthy, async (tree) => {
      const { ok, lines } = await tree.ask<SimulateAnswer>('regionwise/simulate', patch, {
        fail: 'zone=eu-west-1a',
      });
      assert.deepEqual(
        [ok, lines.map(({ line, uri }) => [uri, tree.lineAt(patch, line)])],
        [true, [[undefined, 'replicas: 6']]],
      );
    }));

  it('runs a scenario that names a patch', () =>
    Tree.use(
      {
        ...healthy,
        'overlays/prod/a.scenario.yaml':
          'topology: sizes.yaml\nevents: [{ at: 0 s, fail: zone=eu-west-1a }]\n',
      },
      async (tree) => {
        const path = 'overlays/prod/a.scenario.yaml';
        const { problem, html } = await tree.ask<SimulateAnswer>('regionwise/simulate', path, {
          scenario: uriOf(path),
        });
        assert.equal(problem, undefined);
        assert.match(html, /prod-orders-tikv-5/);
      },
    ));

  for (const path of [patch, staging, 'fleet/edge/orders.yaml'])
    it(`has a report, its pages and the steps of a change for ${path}${path === patch ? '' : ' @all'}`, () =>
      Tree.use(everything, async (tree) => {
        const { html, files, sources } = await tree.ask<ReportPage>('regionwise/report', path);
        const linked = [...html.matchAll(/data-path="([^"]*)"/g)].map(([, file = '']) => file);
        assert.ok(
          linked.includes(path) && linked.every((file) => files?.[file] === uriOf(file)),
          linked.join(),
        );
        assert.ok(sources?.includes(uriOf(base)));
        const press = (kind: string) =>
          tree.ask<object>('regionwise/reportAction', path, { action: { kind, wanted: { tikv: 9 } } });
        for (const kind of ['purchase-request', 'report', 'page'])
          assert.ok('page' in (await press(kind)), kind);
        assert.match(
          (await tree.ask<{ html: string }>('regionwise/change', path, await press('steps'))).html,
          /Add \d TiKV/,
        );
      }));
});

describe('language server: the base of overlays', () => {
  it('names its overlays, the worst first, and leads to that one', () =>
    Tree.use(healthy, async (tree) => {
      const [lens] = await tree.lenses(base);
      assert.equal(lens?.command?.title, 'Base of ✕ staging, ✓ prod');
      assert.equal(lens?.command?.arguments?.[0], uriOf(staging));
    }));

  it('counts the overlays that do not fit', () => {
    const more = ['amsterdam', 'frankfurt', 'singapore', 'sydney'].map((name) => [
      `overlays/${name}/kustomization.yaml`,
      `namespace: ${name}\nresources: [../../base]\n`,
    ]);
    return Tree.use({ ...healthy, ...Object.fromEntries(more) }, async (tree) => {
      assert.match((await firstLens(tree, base)) ?? '', /^Base of ✕ staging, ✓ \w+(?:, ✓ \w+)?, \+\d$/);
    });
  });

  it('follows the edits of an overlay, and the overlay follows its edits', () =>
    Tree.use(healthy, async (tree) => {
      await tree.lenses(base);
      tree.client.edit(tree.open(staging), 'value: 1', 'value: 3');
      assert.equal(await firstLens(tree, base), 'Base of ✓ prod, ✓ staging');
      await tree.lenses(patch);
      tree.client.edit(uriOf(base), 'replicas: 3', 'replicas: 1');
      assert.match((await firstLens(tree, patch)) ?? '', /^✕/);
      assert.equal(await firstLens(tree, base), 'Base of ✕ prod, ✓ staging');
    }));

  it('notices an overlay that is created or deleted', () =>
    Tree.use(healthy, async (tree) => {
      await tree.lenses(base);
      for (const [path, text] of Object.entries(withJsonPatch)) tree.write(path, text);
      assert.match((await firstLens(tree, base)) ?? '', /✕ qa/);
      tree.write(staging, undefined);
      assert.equal(await firstLens(tree, base), 'Base of ✕ qa, ✓ prod');
    }));

  it('has no row in the side bar and in the overview, where each overlay has one', () =>
    Tree.use(everything, async ({ client }) => {
      const uris = new Set([...Object.keys(withFlux), base, patch].map(uriOf));
      const listed: string[] = [];
      for (const uri of uris) {
        const { clusters, overlays = [] } = await client.request<ClustersAnswer>('regionwise/clusters', {
          uri,
          withTrees: true,
        });
        const { rows } = await client.request<OverviewRowsAnswer>('regionwise/overviewRows', { uri });
        assert.equal(rows.length, clusters.length);
        listed.push(...clusters.map(({ path, tree }) => `${path} ${tree?.status}`));
        for (const overlay of overlays) uris.add(overlay);
      }
      assert.deepEqual(listed.sort(), [
        'fleet/edge/orders.yaml failed',
        `${prod} ok`,
        'overlays/qa/kustomization.yaml failed',
        `${staging} failed`,
      ]);
    }));
});

describe('language server: the edits for one overlay', () => {
  const rows: [action: ReportAction, answers: object, changed: string[]][] = [
    [{ kind: 'what-if', wanted: { tikv: 6 } }, {}, [staging, 'overlays/staging/tidb-cluster-patch.yaml']],
    [{ kind: 'what-if', wanted: { remedy: 'nodes' } }, {}, [staging]],
    [{ kind: 'what-if', wanted: { qps: 900 } }, {}, [stagingPlan]],
    [{ kind: 'ask', keys: ['workload.qps'] }, { 'workload.qps': '900' }, [stagingPlan]],
    [{ kind: 'keep', wanted: { tikv: 6 } }, {}, ['overlays/staging/tidb-cluster.alternatives/list.json']],
  ];
  for (const [action, answers, changed] of rows)
    it(`stay in its folder for ${JSON.stringify(action)}`, () =>
      Tree.use(healthy, async (tree) => {
        const after = await tree.press(staging, action, answers);
        assert.deepEqual(Object.keys(after).sort(), changed);
        if (stagingPlan in after)
          assert.equal(after[stagingPlan], healthy[basePlan]?.replace('qps: 500', 'qps: 900'));
      }));

  it('begin its plan file as a copy of the base’s', () =>
    Tree.use(healthy, async (tree) => {
      assert.deepEqual(await tree.ask('regionwise/newPlan', staging), {
        uri: uriOf(stagingPlan),
        text: healthy[basePlan],
      });
    }));

  for (const path of [patch, staging, 'fleet/edge/orders.yaml'])
    it(`stay in its folder for each fix that the report and the lines of ${path} offer${path === staging ? '' : ' @all'}`, () =>
      Tree.use(everything, async (tree) => {
        const { html } = await tree.ask<ReportPage>('regionwise/report', path);
        const buttons = [...html.matchAll(/data-act="([^"]*)"/g)]
          .map(([, json = '']): ReportAction => JSON.parse(json.replaceAll('&quot;', '"')))
          .filter(({ kind }) => kind === 'fix' || kind === 'order');
        const range = { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } };
        const context = { diagnostics: [], only: ['quickfix'] };
        const actions = await tree.ask<CodeAction[]>('textDocument/codeAction', path, { range, context });
        assert.ok(buttons.length > 0 && actions.some(({ title }) => !/this (?:line|file)|About/.test(title)));
        const changed = actions.flatMap(({ edit }) => Object.keys(tree.after(edit)));
        for (const button of buttons) changed.push(...Object.keys(await tree.press(path, button)));
        assert.deepEqual(
          changed.filter((file) => !file.startsWith(path.replace(/[^/]*$/, ''))),
          [],
        );
      }));
});

describe('language server: a manifest beside a kustomization that only sets its namespace', () => {
  const path = 'db/tidb-cluster.yaml';
  const cache = 'config: |\n      [storage.block-cache]\n      capacity = "32GiB"';
  const alone: Files = {
    [path]: sample[base]?.replace('config: {}', cache) ?? '',
    'db/tidb-cluster.plan.yaml': `${sites}workload: { sizeOnDisk: 2 TiB, qps: 4000 }\n`,
  };
  const kustomized = {
    ...alone,
    'db/kustomization.yaml': 'namespace: shop\nresources: [tidb-cluster.yaml, service.yaml]\n',
    'db/service.yaml': 'apiVersion: v1\nkind: Service\nmetadata: { name: orders }\n',
  };
  const whole = { range: { start: { line: 0, character: 0 }, end: { line: 99, character: 0 } } };
  const hoverOn = (text: string) => (tree: Tree) =>
    tree.ask('textDocument/hover', path, at(tree, path, text));
  const actionsOn = (text: string) => async (tree: Tree) => {
    const params = { ...at(tree, path, text), context: { diagnostics: [] } };
    const actions = await tree.ask<CodeAction[]>('textDocument/codeAction', path, params);
    return actions.map(({ title, edit }) => [title, tree.after(edit)]);
  };
  const features: Record<string, (tree: Tree) => Promise<unknown>> = {
    lenses: (tree) => tree.rows(path),
    findings: (tree) => mistakesIn(tree, path),
    'hover of a section': async (tree) => {
      // Beside a warning, a hover waits only briefly for the figures. A later one has them.
      let hover = await hoverOn('tikv:')(tree);
      for (let tries = 0; tries < 200 && !JSON.stringify(hover).includes('Needs'); tries++)
        hover = await hoverOn('tikv:')(tree);
      return hover;
    },
    'hover of the memory': hoverOn('memory: 64Gi }'),
    'inlay hints': (tree) => tree.ask<InlayHint[]>('textDocument/inlayHint', path, whole),
    symbols: (tree) => tree.ask('textDocument/documentSymbol', path),
    'actions of a section': actionsOn('tikv:'),
    outcomes: async (tree) => {
      const { lines, story } = await tree.ask<SimulateAnswer>('regionwise/simulate', path, {
        fail: 'zone=eu-west-1a',
      });
      return [lines.map(({ line, text }) => [line, text]), story?.steps[0]?.sections];
    },
    references: (tree) =>
      tree.ask('textDocument/references', path, {
        ...at(tree, path, 'topology.kubernetes.io/zone"'),
        context: { includeDeclaration: true },
      }),
    rename: async (tree) => {
      const params = { ...at(tree, 'db/tidb-cluster.plan.yaml', 'eu-west-1a'), newName: 'eu-west-1d' };
      return tree.after(
        await tree.ask<WorkspaceEdit>('textDocument/rename', 'db/tidb-cluster.plan.yaml', params),
      );
    },
    Apply: (tree) => tree.press(path, { kind: 'what-if', wanted: { tikv: 9, qps: 900 } }),
    'row in the side bar': (tree) =>
      tree.ask<ClustersAnswer>('regionwise/clusters', path).then(({ clusters }) => clusters),
  };
  for (const [name, answerOf] of Object.entries(features))
    it(`keeps its ${name}${['outcomes', 'actions of a section'].includes(name) ? ' @all' : ''}`, async () => {
      const answers: unknown[] = [];
      for (const files of [alone, kustomized])
        await Tree.use(files, async (tree) => void answers.push(await answerOf(tree)));
      assert.ok(JSON.stringify(answers[0]).length > 20, JSON.stringify(answers[0]));
      assert.deepEqual(answers[1], answers[0]);
    });

  it('shows nothing in another resource', () =>
    Tree.use(kustomized, async (tree) => assert.deepEqual(await tree.rows('db/service.yaml'), [])));
});
