import { strict as assert } from 'node:assert';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CodeLens, DocumentSymbol } from 'vscode-languageserver';
import { analyse } from '#core/check/analyse';
import { maxRelatedFiles } from '#core/workspace/neighbours';
import { LanguageClient, line, mistakes } from './language-client';

const group = (
  kind: string,
  name: string,
  replicas: number,
  volume: string,
) => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}
metadata: { name: ${name}, namespace: shop }
spec:
  cluster: { name: orders }
  replicas: ${replicas}
  template:
    spec:
      version: v8.5.0
      volumes:
        - { name: data, mounts: [{ type: data }], storage: ${volume} }
`;

const cluster = `apiVersion: core.pingcap.com/v1alpha1
kind: Cluster
metadata: { name: orders, namespace: shop }
spec: {}
`;

/** The stated replicas make two stores an error, which a trial cluster gets too. */
const base = `${cluster}---
${group('PDGroup', 'pd', 3, '20Gi')}      config: |
        [replication]
        max-replicas = 3
`;

const at = (name: string) => `file:///shop/${name}`;

/** What the editor shows of a file without the files of its folder, and what it is to show with them. */
describe('language server: one cluster in several files', () => {
  let client: LanguageClient;
  const files = new Map<string, string>();

  beforeEach(async () => {
    files.clear();
    client = await LanguageClient.ready({ files });
  });

  afterEach(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  const titles = async (uri: string): Promise<string[]> => {
    const lenses = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
    const resolved = await Promise.all(
      lenses.map((lens) => (lens.command ? lens : client.request<CodeLens>('codeLens/resolve', lens))),
    );
    return resolved.map(({ range, command }) => `${range.start.line} ${command?.title}`);
  };

  const shown = (uri: string, test: (lines: readonly string[]) => boolean) =>
    client.until(() => {
      const last = client.published.findLast((one) => one.uri === uri);
      const lines = last === undefined ? undefined : mistakes(last.diagnostics);
      return lines !== undefined && test(lines) ? lines : undefined;
    });

  it('has its verdict on the first line of each of its files', async () => {
    files.set(at('pd.yaml'), base);
    const firstLine = async (uri: string) => (await titles(uri)).filter((title) => title.startsWith('0 '));
    const ofStores = await firstLine(client.openAt(at('stores.yaml'), group('TiKVGroup', 'kv', 3, '1Ti')));
    assert.match(ofStores.join(), /^0 ✓ Survives a Pod,0 Simulate…,0 Size…,0 Report$/);
    const [verdict] = await firstLine(client.openAt(at('pd.yaml'), base));
    assert.equal(verdict, ofStores[0]);
  });

  it('is checked as a whole, as the command line does with the folder', async () => {
    const odd = group('PDGroup', 'pd', 2, '20Gi');
    const texts = { 'a.yaml': `${cluster}---\n${odd}`, 'b.yaml': group('TiKVGroup', 'kv', 2, '1Ti') };
    for (const [name, text] of Object.entries(texts)) files.set(at(name), text);
    const whole = analyse(
      Object.entries(texts).map(([path, text]) => ({ path, text })),
      { language: 'en' },
    );
    for (const [name, text] of Object.entries(texts)) {
      const uri = client.openAt(at(name), text);
      const expected = (whole.byFile.get(name) ?? []).map(({ code }) => code).sort();
      await client.until(() => {
        const last = client.published.findLast((one) => one.uri === uri);
        const codes = last?.diagnostics.map(({ code }) => `${code}`).sort();
        return codes?.join() === expected.join() ? true : undefined;
      });
    }
  });

  const fewStores = 'replicas/more-than-stores';

  it('follows the files of its folder as they are edited, created and deleted', async () => {
    files.set(at('pd.yaml'), base);
    const uri = client.openAt(at('stores.yaml'), group('TiKVGroup', 'kv', 2, '1Ti'));
    const has = (lines: readonly string[]) => lines.some((one) => one.includes(fewStores));
    await shown(uri, has);
    const more = at('more%20stores.yaml');
    files.set(more, group('TiKVGroup', 'more', 1, '1Ti'));
    const tell = (type: number) =>
      void client.connection.sendNotification('workspace/didChangeWatchedFiles', {
        changes: [{ uri: more, type }],
      });
    tell(1);
    await shown(uri, (lines) => !has(lines));
    files.delete(more);
    tell(3);
    await shown(uri, has);
  });

  it('uses the text of open documents, not the saved files', async () => {
    files.set(at('pd.yaml'), base);
    const uri = client.openAt(at('stores.yaml'), group('TiKVGroup', 'kv', 2, '1Ti'));
    await shown(uri, (lines) => lines.some((one) => one.includes(fewStores)));
    const other = client.openAt(at('new.yaml'), group('TiKVGroup', 'more', 1, '1Ti'));
    await shown(uri, (lines) => !lines.some((one) => one.includes(fewStores)));
    client.edit(other, 'name: orders', 'name: others');
    await shown(uri, (lines) => lines.some((one) => one.includes(fewStores)));
    client.close(other);
  });

  it('excludes other clusters of the folder, and unrelated files', async () => {
    files.set(at('pd.yaml'), base.replaceAll('orders', 'carts'));
    files.set(at('chart.yaml'), 'server: yes\n');
    const uri = client.openAt(at('stores.yaml'), group('TiKVGroup', 'kv', 3, '1Ti'));
    assert.deepEqual(await titles(uri), []);
    const { html } = await client.request<{ html: string }>('regionwise/report', { uri });
    assert.doesNotMatch(html, /carts/);
  });

  it('shows in each file the instances that the file describes', async () => {
    files.set(at('pd.yaml'), base);
    const uri = client.openAt(at('stores.yaml'), group('TiKVGroup', 'kv', 3, '1Ti'));
    await titles(uri);
    const symbols = await client.ask<DocumentSymbol[]>('textDocument/documentSymbol', uri);
    assert.deepEqual(
      symbols.map(({ name, range }) => `${name} ${range.start.line}`),
      ['TiKVGroup kv 0'],
    );
  });

  it('is joined by `spec.cluster` of a TidbCluster', async () => {
    const v1 = (name: string, spec: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: ${name}, namespace: shop }
spec:
  version: v8.5.0
${spec}`;
    files.set(
      at('base.yaml'),
      v1('orders', '  pd: { replicas: 3, requests: { storage: 20Gi }, baseImage: pingcap/pd }\n'),
    );
    const uri = client.openAt(
      at('part.yaml'),
      v1(
        'more',
        '  cluster: { name: orders }\n  tikv: { replicas: 3, requests: { storage: 1Ti }, baseImage: pingcap/tikv }\n',
      ),
    );
    const [survives] = await titles(uri);
    assert.match(survives ?? '', /^0 ✓ Survives a Pod/);
  });
});

describe('language server: a folder of many manifests', () => {
  it('is read up to a number of files, and a finding says so', async () => {
    const names = Array.from({ length: maxRelatedFiles + 2 }, (_, index) => at(`f${index + 1000}.yaml`));
    const files = new Map(names.map((name) => [name, 'kind: Service\n']));
    const client = await LanguageClient.ready({ files });
    const uri = client.openAt(at('a.yaml'), `${base}---\n${group('TiKVGroup', 'kv', 3, '1Ti')}`);
    const says = ({ message }: { message: unknown }) => /too many files or subfolders/.test(String(message));
    await client.until(() => client.published.find((one) => one.uri === uri && one.diagnostics.some(says)));
    await client.stop();
  });

  it('is listed by the server itself for a plain client', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'regionwise-'));
    const client = await LanguageClient.ready();
    try {
      writeFileSync(join(folder, 'pd.yaml'), base);
      const uri = client.openAt(
        pathToFileURL(join(folder, 'stores.yaml')).href,
        group('TiKVGroup', 'kv', 2, '1Ti'),
      );
      await client.until(() =>
        client.published.find(
          (one) =>
            one.uri === uri && one.diagnostics.map(line).some((told) => told.includes('more-than-stores')),
        ),
      );
    } finally {
      await client.stop();
      rmSync(folder, { recursive: true });
    }
  });
});
