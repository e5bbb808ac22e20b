import { strict as assert } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const servers = (role: string, first: number) =>
  `${role}_servers:\n${[0, 1, 2].map((index) => `  - host: 10.8.0.${first + index}\n`).join('')}`;

const topology = servers('pd', 1) + servers('tidb', 11) + servers('tikv', 21);

/** Goes from a bare file of one zone to three regions, with the user's own round trips. */
export async function testSites(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { keyboard } = workbench.page;
  const folder = join(editor.workspace, 'sites');
  mkdirSync(folder);
  writeFileSync(join(folder, 'shop.yaml'), topology);
  const tab = () => workbench.webview().locator('.reshape');
  const button = (name: string | RegExp) => tab().getByRole('button', { name, exact: true });
  const settled = () => tab().locator('[data-part=status]:not([aria-busy]) .verdict:not(.pending)').waitFor();

  await tally.step('three regions get their round trips by keyboard, and each shows its waits', async () => {
    await workbench.openFile('sites/shop.yaml');
    await workbench.runCommand('Design: Reshape and Compare');
    await settled();
    assert.equal(await tab().locator('.wire, .waits').count(), 0, 'one site has no link');
    const layout = tab().getByRole('menuitem', { name: 'Three regions' });
    await workbench.clickUntil(button(/^Layout/), layout);
    await layout.click();
    await tab()
      .getByRole('radio', { name: /three sites already/ })
      .check();
    await tab().getByLabel('The application runs in').selectOption('z1');
    await button('Propose').click();
    for (const [ends, ms] of [
      ['z1 – z3', 10],
      ['z2 – z3', 36],
      ['z1 – z2', 30],
    ] as const) {
      await button(`${ends} 30 ms assumed`).press('Enter');
      await tab().locator('.edit-form input:focus').waitFor();
      await keyboard.type(`${ms}\n`);
      await button(`${ends} ${ms} ms`).waitFor();
    }
    // From z1, the three sites are 0.2, 30 and 10 ms away. A read takes 2.5 trips of their mean, 13.4 ms.
    await tab()
      .locator('.waits.used', { hasText: /read 3[34] ms/ })
      .waitFor();
    await tab()
      .locator('.tasks > :first-child', { hasText: /z1.*11.ms/ })
      .waitFor();
    await settled();
    await workbench.screenshot('sites-1-regions');
  });
}
