import { strict as assert } from 'node:assert';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, everyRule } from '../../../../server/test/browser/audit';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { emptyFolder, openEmptyFolder } from '../empty-folder';
import type { Workbench } from '../workbench';

/** Tests the page of all clusters, in a folder with a sound, a faulty and a broken cluster. */
export async function testAllClusters(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const pathOf = (path: string) => join(emptyFolder(editor), path);
  // The notice stays until the last row has come.
  const settled = () => workbench.webview().locator('main:not([data-stale], :has(> .notice > *)) #clusters');
  const rows = () => settled().locator('.clusters tbody tr');
  const row = (hasText: RegExp) => rows().filter({ hasText });
  const faultyText = readFileSync('samples/one-letter/topology.yaml', 'utf8');
  const write = (name: string, text: string) => {
    mkdirSync(pathOf(name), { recursive: true });
    writeFileSync(pathOf(`${name}/topology.yaml`), text);
  };

  await tally.step(
    'Show All Clusters has a row for each, opens one with its report, and follows a saved file',
    async () => {
      await openEmptyFolder(workbench, editor);
      // The file watcher of a new window misses the first changes, so each attempt writes the files again.
      await workbench.repeatUntil(async () => {
        cpSync('samples/three-zones', pathOf('three-zones'), { recursive: true });
        write('one-letter', faultyText);
        write('broken', 'pd_servers:\n  - host: 10.0.0.1\ntikv_servers: [\n');
        await workbench.runCommand('Regionwise: Show All Clusters');
      }, rows().nth(2));
      await row(/^one-letter✕/).waitFor();
      await workbench.screenshot('all-clusters');
      const frame = await (await settled().elementHandle())?.ownerFrame();
      assert.deepEqual(frame && (await audit(frame, everyRule)), []);

      const file = workbench.page.locator('.monaco-editor[data-uri$="three-zones/topology.yaml"]');
      await workbench.clickUntil(row(/^three-zones/), file);
      await workbench.webview().getByRole('tablist', { name: 'three-zones' }).waitFor();
      await workbench.tab('Report').click({ button: 'middle' });
      await workbench.tab('Report').waitFor({ state: 'detached' });

      await workbench.repeatUntil(
        async () => {
          write('one-letter', faultyText.replace('location-label:', 'location-labels:'));
          await workbench.tab('All clusters').click();
        },
        row(/^one-letter\?/),
      );
    },
  );

  await tally.step('a ruined file keeps its row, on that page and in the side bar', async () => {
    const sideBarRow = (hasText: RegExp) => workbench.page.locator('.sidebar .monaco-list-row', { hasText });
    write('three-zones', '<html><body>502 Bad Gateway</body></html>\n');
    writeFileSync(pathOf('one-letter/topology.plan.yaml'), 'workload: [');
    writeFileSync(pathOf('broken/prod.yaml'), '');
    writeFileSync(pathOf('broken/prod.plan.yaml'), 'workload: { data: 1 TB }\n');
    // The file watcher may miss a file that is written right after its folder was made.
    await workbench.repeatUntil(
      async () => write('misspelt', faultyText.replaceAll('_servers', '_server')),
      settled()
        .getByText(/\b5 clusters/)
        .first(),
    );
    for (const name of ['misspelt', 'three-zones', 'one-letter'])
      await row(new RegExp(`^${name}✕`)).waitFor();
    await workbench.clickUntil(
      workbench.page.locator('.activitybar').getByRole('tab', { name: 'Regionwise', selected: false }),
      sideBarRow(/^three-zones.*cannot/),
    );
    await sideBarRow(/./).locator('.codicon-close').nth(4).waitFor();
  });
}
