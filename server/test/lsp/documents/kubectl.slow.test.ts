import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { LanguageClient } from '../language-client';

describe('language server: the output of kubectl in the folder state', () => {
  it('gives the report the real zones and Nodes', async () => {
    const read = (name: string) =>
      readFileSync(`server/test/acceptance/survive/real-zones-1/${name}`, 'utf8');
    const files = new Map(['pods.txt', 'nodes.txt'].map((name) => [`file:///k/state/${name}`, read(name)]));
    const client = await LanguageClient.ready({ files });
    const uri = client.openAt('file:///k/db.yaml', read('tidb-cluster.yaml'));
    const report = JSON.stringify(await client.request('regionwise/report', { uri }));
    await client.stop();
    for (const text of ['Losing zone eu-west-1c', 'zone=eu-west-1c/host=worker-08', 'host=worker-01'])
      assert.ok(report.includes(text), text);
  });
});
