import { strict as assert } from 'node:assert';
import { withOrigins } from '#core/commands/library/origins';
import type { ReportData } from '#core/model/results/report';
import { reportPage, withNonce } from '#server/report/page';
import { reportData, textOf, topologyText } from './fixture';

/** Elements that have no end. */
const voids = new Set(['meta', 'br', 'input']);

/** The tags of a page in their order, checked to be nested and closed. Style and script are taken as they are. */
function tagsOf(page: string): string[] {
  const markup = page.replace(/<(style|script)([^>]*)>[\s\S]*?<\/\1>/g, '<$1$2></$1>');
  const open: string[] = [];
  const found: string[] = [];
  for (const [tag, slash, name = '', rest = ''] of markup.matchAll(
    /<(\/?)([a-z][a-z0-9]*)((?:"[^"]*"|[^">])*)>/g,
  )) {
    if (slash === '/') {
      assert.equal(open.pop(), name, `</${name}> closes what is open`);
    } else {
      found.push(tag);
      if (!rest.endsWith('/') && !voids.has(name)) open.push(name);
    }
  }
  assert.deepEqual(open, []);
  const between = markup.replace(/<\/?[a-z][a-z0-9]*(?:"[^"]*"|[^">])*>|<!doctype html>/g, '');
  assert.ok(!/[<>]/.test(between), 'no loose angle bracket');
  return found;
}

const healthy = topologyText(3, 3);
const plan =
  'workload: { data: 100 GB, growth: 1 GB/day }\nhardware: { default: { cpu: 16, memory: 64 GB, disk: 1 TB } }\n';

/** The text of a tab of the first cluster. */
function tabOf(page: string, tab: string): string {
  const panel = page
    .split('<div class="panel')
    .find((part) => part.includes(`"tabpanel" id="cluster-1-${tab}"`));
  return textOf(`<${panel}`);
}

describe('the fold with the table of all instances', () => {
  // Each of the three zones also has one PD and one TiDB.
  const rows: readonly [storesPerZone: number, folds: string[] | undefined, instances: number][] = [
    [3, [], 15],
    [15, undefined, 51],
    [15, [], 0],
    [15, ['roles'], 0],
    [15, ['cluster-1-overview-details'], 51],
  ];
  for (const [stores, folds, instances] of rows)
    it(`lists ${instances} of ${3 * stores + 6} if the open folds are ${JSON.stringify(folds)}`, () => {
      const page = reportPage(reportData(topologyText(3, stores)), { folds });
      const [fold = ''] = /<details id="cluster-1-overview-details".*?<\/details>/s.exec(page) ?? [];
      assert.equal(fold.split('<th scope="row">').length - 1, instances);
    });
});

describe('the report page', () => {
  let data: ReportData;
  let page = '';
  before(() => {
    data = reportData(healthy, { plan, fail: 'zone=z3' });
    page = reportPage(data);
  });

  it('is well-formed', () => {
    assert.ok(tagsOf(page).length > 100);
  });

  it('has no inline style, no event handler and no external address', () => {
    for (const tag of tagsOf(page)) {
      assert.doesNotMatch(tag, /\sstyle=/);
      assert.doesNotMatch(tag, /\son[a-z]+=/);
      assert.doesNotMatch(tag, /\s(?:src|href|xlink:href|action)="(?!#)/);
    }
    assert.doesNotMatch(
      page,
      /https?:\/\/|\/\/[a-z]|url\(|@import|fetch\(|XMLHttpRequest|import\(|eval\(|innerHTML/i,
    );
  });

  it('allows nothing but its own style and script', () => {
    const policy = /Content-Security-Policy" content="([^"]*)"/.exec(withNonce(page, 'abc'))?.[1];
    assert.equal(
      policy,
      "default-src 'none'; style-src 'nonce-abc'; script-src 'nonce-abc'; base-uri 'none'; form-action 'none'",
    );
    assert.equal(page.split('{{nonce}}').length - 1, 4, 'twice in the policy, on style and script');
    assert.ok(!withNonce(page, 'abc').includes('{{'));
  });

  it('names every picture and every button of the drawing, and has unique ids', () => {
    // The button of a link is named by its text.
    const named = tagsOf(page).filter((tag) => / role="img"| data-fail="(?!link=)/.test(tag));
    assert.ok(named.length > 30);
    for (const tag of named) assert.match(tag, / aria-label="[^"]+"/);
    const twice = reportPage({ ...data, clusters: [...data.clusters, ...data.clusters] });
    const ids = [...twice.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id);
    assert.equal(new Set(ids).size, ids.length);
  });

  for (const [tab, texts] of [
    [
      'overview',
      [
        'Overview ▲ The processes may take 103 GB of memory, but each machine has 64 GB',
        'Survives the loss of Any zone',
        '1 note in the files',
        'Instance Role Location',
      ],
    ],
    [
      'failures',
      [
        '✓ The cluster survives the loss of zone z3',
        'Data lost none',
        'lose their leader 2 of 3, online',
        'Regions missing a replica 100 %',
        'one zone ✓ stays up',
      ],
    ],
    ['capacity', ['Fullest disk 7 % full', 'What the processes may take', 'Every role']],
  ] as const) {
    it(`has the answer in the tab ${tab}`, () => {
      for (const text of texts) assert.ok(tabOf(page, tab).includes(text), `${text}\n${tabOf(page, tab)}`);
    });
  }

  it('draws the same cluster from the copy that pasted output gets', () => {
    const sized = reportData(healthy, {
      plan: 'workload: { data: 1 TB }\nhardware: { default: { disk: 2 TB } }',
    });
    assert.equal(reportPage(withOrigins(sized, [])), reportPage(sized));
  });

  it('says in the header where the version is assumed', () => {
    const header = (markup: string) => textOf(/<h2>.*?<\/h2>/.exec(markup)?.[0] ?? '');
    assert.match(header(page), / v[\d.]+ \(assumed\)$/);
    assert.match(header(reportPage(reportData(healthy, { plan: 'version: v8.1.0\n' }))), / v8\.1\.0$/);
  });

  it('opens on the requested tab, or else on a simulation, the only cluster or the list', () => {
    const idle = data.clusters.map((cluster) => ({ ...cluster, simulations: [] }));
    for (const [clusters, tab, wanted] of [
      [idle, undefined, 'cluster-1-overview'],
      [idle, 'capacity', 'cluster-1-capacity'],
      [data.clusters, undefined, 'cluster-1-failures'],
      [[...idle, ...data.clusters], undefined, 'cluster-2-failures'],
      [[...idle, ...idle], 'overview', 'cluster-1-overview'],
      [[...idle, ...idle], undefined, 'clusters'],
    ] as const) {
      const open = /"cluster open" id="(clusters)"|"cluster open".*?"panel open"[^>]*? id="([^"]+)"/s.exec(
        reportPage({ ...data, clusters }, { tab }),
      );
      assert.equal(open?.[1] ?? open?.[2], wanted);
    }
  });

  it('has the first error on the first screen', () => {
    const broken = reportPage(reportData(`global: { a: 1, b: 1, c: 1, d: 1 }\n${healthy}`));
    assert.match(
      tabOf(broken, 'overview'),
      /^Overview .*✕ 4 errors: TiUP refuses this file .*\ba\b.* 4 errors.* in the files /,
    );
    assert.equal(tabOf(broken, 'overview').match(/tiup\/unknown-field/g)?.length, 4);
  });

  it('counts the findings of the plan with those of the topology', () => {
    const shown = reportPage(reportData(healthy, { plan: 'workload: { data: much }\n' }));
    assert.match(tabOf(shown, 'overview'), /1 error, 1 note in the files/);
    assert.match(tabOf(shown, 'overview'), /topology\.plan\.yaml:1/);
  });

  it('has a copy button for every command, and keeps numbers with their units', () => {
    assert.match(page, /<code>tiup cluster start [^<]*<\/code><button[^>]*data-copied/);
    assert.match(page, /<span class="unit">64 GB<\/span>/);
  });

  it('is in Chinese on request', () => {
    const chinese = reportPage(reportData(healthy, { language: 'zh-cn' }));
    assert.match(chinese, /<html lang="zh-Hans">/);
    for (const text of ['概览', '故障范围', '每个 Region 1 副本', '模拟'])
      assert.ok(chinese.includes(text), text);
  });

  it('links to the source, with markers for an editor and URLs for a browser', () => {
    assert.match(page, /<button type="button" class="link" data-path="demo\/topology.yaml" data-line="0"/);
    const browser = reportPage(data, { hrefOf: (path) => `./${path}` });
    assert.match(
      browser,
      /<a href="\.\/demo\/topology\.yaml" class="link" data-path="[^"]*" data-line="0"[^>]*>demo\/topology\.yaml<\/a>/,
    );
    const nowhere = reportPage(data, { hrefOf: () => undefined });
    assert.match(nowhere, /<code>demo\/topology\.yaml<\/code>/);
  });

  it('shows the text of files and never executes it', () => {
    const evil = (zone: number) => `z${zone}</title><script>alert("1")</script>'"&{{nonce}}\u0000`;
    const data = reportData(topologyText(3, 3, evil));
    const hurt: ReportData = {
      ...data,
      title: evil(1),
      madeBy: { version: evil(2), command: evil(3) },
      clusters: data.clusters.map((cluster) => ({
        ...cluster,
        name: evil(1),
        path: evil(2),
        version: evil(3),
      })),
      otherFiles: [{ path: evil(1), kind: 'none', findings: [findingFull(evil)], ms: 0 }],
    };
    for (const links of [{}, { hrefOf: (path: string) => `./${path}` }]) {
      const shown = reportPage(hurt, links);
      const scripts = tagsOf(shown).filter((tag) => tag.startsWith('<script'));
      assert.deepEqual(scripts, ['<script nonce="{{nonce}}">']);
      assert.equal(shown.split('{{nonce}}').length - 1, 4);
      assert.ok(!shown.includes('\u0000'));
      assert.ok(shown.includes('&lt;script&gt;alert('));
    }
  });

  it('says that a part of a cluster has no survival result', () => {
    const part = {
      ...data,
      clusters: data.clusters.map(({ overall: _, ...cluster }) => ({ ...cluster, survive: undefined })),
    };
    const shown = reportPage(part);
    tagsOf(shown);
    assert.ok(shown.includes('This file is only a part of a cluster'));
  });
});

function findingFull(evil: (n: number) => string): ReportData['otherFiles'][number]['findings'][number] {
  const range = { start: { line: 1, character: 2 }, end: { line: 1, character: 5 } };
  return {
    code: evil(1),
    severity: 'error',
    message: evil(2),
    range,
    related: [{ path: evil(3), range, message: evil(1) }],
    fingerprint: evil(9),
    fixes: [{ title: evil(2), safe: true, edits: [] }],
  };
}
