import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

/** Tests that a typed letter shows its whole effect on its line. By default, VS Code would cut off so long a hint. */
export async function editHint(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  cpSync('samples/one-letter/topology.yaml', join(editor.workspace, 'hinted', 'hinted.yaml'));
  const hint = workbench.page.locator('.view-line', {
    hasText: /survives\sany\sone\szone.*instead\sof\s9\.4\sTB/,
  });

  await tally.step('the missing letter shows what the cluster now survives and holds', async () => {
    await workbench.closeAll();
    await workbench.openFile('hinted/hinted.yaml');
    await workbench.lenses(/Holds/);
    await workbench.goTo(11, '    replication.location-label:'.length);
    await workbench.page.keyboard.type('s');
    await hint.waitFor();
    await workbench.page.keyboard.press('Escape');
    await workbench.screenshot('edit-hint');
    await workbench.page.keyboard.press('Control+Z');
    await hint.waitFor({ state: 'detached' });
  });
}
