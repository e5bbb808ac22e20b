import { strict as assert } from 'node:assert';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';

const servers = (role: string, first: number) =>
  `${role}_servers:\n${[0, 1, 2].map((index) => `  - host: 10.8.0.${first + index}\n`).join('')}`;

const topology = servers('pd', 1) + servers('tidb', 11) + servers('tikv', 21);

/** Goes from a bare file of one zone to three regions, with the user's own round trips and the best place for the leaders. */
export async function sites(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { keyboard } = workbench.page;
  const folder = join(editor.workspace, 'shop');
  mkdirSync(folder);
  writeFileSync(join(folder, 'shop.yaml'), topology);
  const tab = () => workbench.webview().locator('.reshape');
  const button = (name: string | RegExp) => tab().getByRole('button', { name, exact: true });
  const settled = () => tab().locator('[data-part=status]:not([aria-busy]) .verdict:not(.pending)').waitFor();
  const row = (table: string, hasText: RegExp) => tab().locator(`${table} tr`, { hasText }).waitFor();

  await tally.step('three regions get their round trips by keyboard, and each shows its waits', async () => {
    await workbench.closeAll();
    await workbench.openFile('shop/shop.yaml');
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
      .locator('.tasks > :first-child', { hasText: /leaders in z1, a write waits 11.ms/ })
      .waitFor();
    await settled();
    await workbench.screenshot('sites-1-regions');
  });

  await tally.step('Follow one write shows the hops to the chosen leader', async () => {
    await tab().getByText('Waits at each site').press('Enter');
    await row('.hops', /Reach a majority.*z2 → a replica in z1.*30 ms/);
    await tab().getByLabel('Its row’s leader in').selectOption('z3');
    await row('.hops', /Reach a majority.*z3 → a replica in z1.*10 ms/);
    await tab().locator('.hops').scrollIntoViewIfNeeded();
    await workbench.screenshot('sites-2-hops');
  });

  await tally.step('the tab follows a dark theme, and speaks Chinese', async () => {
    const settings = join(editor.workspace, '.vscode/settings.json');
    mkdirSync(join(editor.workspace, '.vscode'), { recursive: true });
    writeFileSync(
      settings,
      JSON.stringify({ 'regionwise.language': 'zh-cn', 'workbench.colorTheme': 'Dark Modern' }),
    );
    try {
      await workbench
        .webview()
        .locator('.vscode-dark [data-task=leaders]', { hasText: /\p{Script=Han}/u })
        .waitFor();
      await workbench.screenshot('sites-3-dark-chinese');
    } finally {
      rmSync(settings);
    }
    await workbench.webview().locator('.vscode-light .reshape .tasks', { hasText: 'Propose this' }).waitFor();
  });

  await tally.step('the advised leaders give the promised wait, and Apply writes all of it', async () => {
    await row('.places', /in z1.*0\.5 ms.*11 ms/);
    await button('Propose this').click();
    await tab().locator('.waits.used', { hasText: 'read 0.5 ms write 11 ms' }).waitFor();
    await settled();
    await workbench.screenshot('sites-4-leaders');
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await workbench.save();
    const plan = readFileSync(join(folder, 'shop.plan.yaml'), 'utf8');
    assert.match(plan, /between: \[ ?z1, z3 ?\],?\s+roundTrip: 10 ms/);
    assert.match(plan, /zone: z1/);
    assert.ok(existsSync(join(folder, 'leaders.json')));
    assert.deepEqual(workbench.policyViolations, []);
    await workbench.closeAll();
  });
}
