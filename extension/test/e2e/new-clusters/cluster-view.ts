import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import { emptyFolder } from '../empty-folder';
import type { Workbench } from '../workbench';

/** Tests the side bar, in the workspace of the imported cluster. One of that cluster's three stores is down. */
export async function testClusterView(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const row = (words: RegExp) => page.locator('.sidebar .monaco-list-row', { hasText: words }).first();

  await tally.step(
    'the side bar shows a closed file’s verdict and down nodes, and fails a machine',
    async () => {
      await workbench.closeAll();
      // The file that the import must not overwrite would get a row too, and only a single cluster is expanded.
      rmSync(join(emptyFolder(editor), 'topology.yaml'));
      writeFileSync(
        join(emptyFolder(editor), 'shop/second.scenario.yaml'),
        'topology: topology.yaml\nevents: [{ at: 0 s, fail: machine=10.8.2.2 }]\n',
      );
      await workbench.clickUntil(
        page.locator('.activitybar').getByRole('tab', { name: 'Regionwise', selected: false }),
        row(/^10\.8\.2\.1\s*down/),
      );
      await row(/^shop\s*\w.* · v8\.5\.0/).waitFor();
      const machine = row(/^10\.8\.3\.1/);
      await row(/^10\.8\.2\.2\s*do not/).waitFor();
      await workbench.repeatUntil(
        async () => {
          await machine.hover();
          await machine.getByRole('button', { name: 'Fail' }).click();
        },
        row(/^10\.8\.3\.1\s*Simulated: down/),
      );
    },
  );

  await tally.step('the side bar says how many scenarios fail', async () => {
    await row(/^Scenarios\s*1 of 1 fails/).waitFor();
    await workbench.screenshot('cluster-view');
  });
}
