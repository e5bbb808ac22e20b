import { strict as assert } from 'node:assert';
import type { ClusterOverview } from '#core/model';
import type { OverviewRowsAnswer } from '#server/protocol/clusters';
import { decidingFiles, type Files, storeList, topology, withDesk } from '../../cli/laws/clusters';
import { LanguageClient } from '../language-client';

const folders: readonly Files[] = [
  ...decidingFiles.map(([path, text, beside]) => ({ ...beside, [path]: text })),
  { 'topology.plan.yml': 'observed:\n  tidbCpu: 80 %\n' },
  { 'rules.json.txt': '[{ "group_id": "pd", "id": "default", "role": "voter", "count": 2 }]\n' },
  { 'rules.json': '[{ "group_id": "pd", ' },
  { 'policies.sql': '' },
  { 'state/monday.json': storeList('Down') },
  { 'stores.txt': storeList('Down') },
  { 'store.json': storeList('Down', '10.9') },
];

describe('the editor reads the same files as the command line', () => {
  const files = new Map<string, string>();
  let client: LanguageClient;

  before(async () => {
    client = await LanguageClient.ready({ files });
  });

  after(async () => {
    await client.stop();
    assert.deepEqual(client.logged, []);
  });

  for (const [index, beside] of folders.entries())
    it(`beside ${Object.keys(beside).join(' and ')} (${index})`, async () => {
      const all = { 'topology.yaml': topology, ...beside };
      for (const [path, text] of Object.entries(all)) files.set(`file:///${index}/${path}`, text);
      const uri = `file:///${index}/topology.yaml`;
      const { rows } = await client.request<OverviewRowsAnswer>('regionwise/overviewRows', { uri });
      const { out } = withDesk(all, (desk) => desk.run(['overview', '--format', 'json']));
      const shown = ({ outcome, survival, usedBytes }: ClusterOverview['row']) => [
        outcome.headline,
        survival,
        usedBytes,
      ];
      assert.deepEqual(
        rows.map((text) => shown(JSON.parse(text).row)),
        JSON.parse(out).clusters.map(shown),
      );
    });
});
