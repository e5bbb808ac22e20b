import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import type { CodeLens, Hover } from 'vscode-languageserver';
import { LanguageClient } from '../language-client';
import { healthy } from '../topologies';

const sample = (name: string) => readFileSync(`samples/worked-example/${name}`, 'utf8');

describe('language server: sizing', () => {
  let client: LanguageClient;
  let uri: string;
  let plan: string;

  beforeEach(async () => {
    client = await LanguageClient.ready();
    plan = client.openAt('file:///c/topology.plan.yaml', sample('topology.plan.yaml'));
    uri = client.openAt('file:///c/topology.yaml', sample('topology.yaml'));
  });

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    assert.equal(await client.stop(), 0);
  });

  /** Each lens as the line that it stands above and its text. */
  const lenses = async (of: string): Promise<string[]> => {
    const lines = client.text(of).split('\n');
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', of);
    return found.map(({ range, command }) => `${lines[range.start.line]} ${command?.title ?? '?'}`);
  };

  it('stands above each section, below the verdict on the first line', async () => {
    assert.deepEqual(await lenses(uri), [
      '# regionwise: version=v8.5.0 ?',
      '# regionwise: version=v8.5.0 Simulate…',
      '# regionwise: version=v8.5.0 Report',
      'pd_servers: Needs 3, has 3',
      'tidb_servers: Needs 3, has 3',
      'tikv_servers: Needs 3, has 3',
    ]);
    const found = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    assert.deepEqual(
      found.slice(1, 4).map(({ command }) => [command?.command, command?.arguments]),
      [
        ['regionwise.simulateFailure', [uri]],
        ['regionwise.showReport', [uri, 'overview']],
        ['regionwise.showReport', [uri, 'capacity']],
      ],
    );
  });

  it('follows the plan while that is typed', async () => {
    client.edit(plan, 'qps: 10000', 'qps: 90000');
    assert.match((await lenses(uri)).join('\n'), /tidb_servers: Needs 16, has 3: limited by CPU/);
  });

  it('stays while the grammar is hurt, and moves with the text', async () => {
    const before = await lenses(uri);
    client.edit(uri, 'global:', '# a line more\nbroken: "\nglobal:');
    assert.deepEqual(await lenses(uri), before);
  });

  it('is silent where nothing is known', async () => {
    assert.deepEqual(await lenses(client.open(healthy)), [
      'server_configs: ?',
      'server_configs: Simulate…',
      'server_configs: Report',
      'server_configs: Size this cluster…',
    ]);
  });

  it('tells in a hover how its figures come about', async () => {
    const position = client.position(uri, 'tidb_servers');
    const hover = await client.ask<Hover | null>('textDocument/hover', uri, { position });
    assert.ok(hover !== null && 'value' in Object(hover.contents));
    const { value } = Object(hover.contents);
    assert.match(value, /^\| TiDB&emsp; \| 3&emsp; \| 3.*\*\*How it is calculated\*\*\n\n- /ms);
    assert.match(value, /\n {2}- .*10,000/);
  });
});
