import { strict as assert } from 'node:assert';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const store = (zone: number) =>
  `  - { host: 10.9.${zone}.1, config: { server.labels: { zone: z${zone}, host: h${zone} } } }`;
const topology = `global:
  ssh_prot: 22
server_configs:
  pd: { replication.location-labels: [zone, host] }
pd_servers: [{ host: 10.9.1.8 }, { host: 10.9.2.8 }, { host: 10.9.3.8 }]
tidb_servers: [{ host: 10.9.1.1 }, { host: 10.9.2.1 }]
tikv_servers:
${[1, 2, 3].map(store).join('\n')}
`;

/** Tests that the buttons of the report change the files. */
export async function testActs(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const folder = join(editor.workspace, 'pasted');
  const plan = join(folder, 'pasted.plan.yaml');
  const button = (name: string) => workbench.webview().getByRole('button', { name }).first();
  const panelWithText = (text: string) => workbench.webview().locator('.panel.open', { hasText: text });

  await tally.step('a fix in the report edits the topology', async () => {
    mkdirSync(folder);
    writeFileSync(join(folder, 'pasted.yaml'), topology);
    await workbench.openFile('pasted/pasted.yaml');
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.clickUntil(button('ssh_port'), panelWithText('Probably survives'));
    await page.locator('.view-line', { hasText: /ssh_port:\s22/ }).waitFor();
  });

  await tally.step('one click confirms the zones by subnet in a new plan, and Undo removes it', async () => {
    const certainVerdict = workbench.webview().locator('.panel.open .verdict', { hasText: /✓.*zone/ });
    await workbench.repeatUntil(() => button('Yes, they are').press('Enter'), certainVerdict);
    assert.match(readFileSync(plan, 'utf8'), /10\.9\.3\.8:\s+labels:\s+zone: z3/);
    await workbench.undoInNotification('pasted.plan.yaml');
    await button('Yes, they are').waitFor();
    assert.equal(existsSync(plan), false);
  });
}
