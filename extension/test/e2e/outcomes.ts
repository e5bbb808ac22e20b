import { strict as assert } from 'node:assert';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { audit, withoutColours } from '../../../server/test/browser/audit';
import type { Tally } from '../../../tools/ci/tally';
import { withFile } from './changed-file';
import type { Editor } from './editor';
import { waitForLineMark } from './line-marks';
import type { Workbench } from './workbench';

/**
 * Tests a simulated failure while it is extended, and while its files are edited. Checks the report and the "outcomes",
 * which are the texts that the editor shows at the ends of lines, such as "✕ down".
 */
export async function outcomes(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync('samples/three-zones', join(editor.workspace, 'failing'), { recursive: true });
  const [topology, plan] = ['failing/topology.yaml', 'failing/topology.plan.yaml'];
  const read = (name: string) => readFileSync(join(editor.workspace, name), 'utf8');
  const verdictItem = (hasText: RegExp, kind = '') => page.locator(`.statusbar-item${kind}`, { hasText });
  const report = workbench.webview();
  const button = (name: string) =>
    report.locator('main:not([data-stale]) .panel.open').getByRole('button', { name, exact: true });

  await tally.step('several parts fail from a plan file, and the palette brings one back', async () => {
    await workbench.openFile(plan);
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await workbench.pick('Several parts');
    await page.getByPlaceholder('Which parts fail together?').waitFor();
    await workbench.pick('Zone z3');
    await workbench.pick('h1 (10.1.1.11)');
    await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
    await report
      .getByRole('heading', { name: /z3.*h1/ })
      .first()
      .waitFor();
    await verdictItem(/✕ Simulated: z3 and h1/, '.error-kind').waitFor();
    await workbench.focusEditor();
    await workbench.openFile(topology);
    await workbench.runCommand('Regionwise: Simulate Failure…');
    await page.getByPlaceholder('What else fails?').waitFor();
    await workbench.pick('h1');
    await workbench.lenses(/✓\sz3/);
    await report
      .locator('main:not([data-stale])')
      .getByRole('heading', { name: 'Failure of z3', exact: true })
      .waitFor();
  });

  await tally.step(
    'the headline, the figures and the steps are visible without scrolling, and axe finds no violations',
    async () => {
      for (const part of ['.panel.open .verdict', '.simulation .tiles', '.course']) {
        const isSeen = await report.locator(part).evaluate((element) => {
          const { top, bottom } = element.getBoundingClientRect();
          return top >= 0 && bottom <= innerHeight;
        });
        assert.ok(isSeen, part);
      }
      const frame = await (await report.locator('main').elementHandle())?.ownerFrame();
      assert.deepEqual(frame && (await audit(frame, withoutColours)), []);
    },
  );

  await tally.step('the hover of a machine knows which zone is down', async () => {
    await workbench.goTo(read(topology).split('\n').indexOf('  - host: 10.1.1.1') + 1, 14);
    assert.match(await workbench.hover(/simulation/), /No\..*simulation: z3/s);
  });

  await tally.step('the outcomes stay at their lines after an undo and a switch of editors', async () => {
    await workbench.goTo(1, 1);
    await workbench.type('\n');
    await page.keyboard.press('Control+Z');
    await workbench.openFile('six-stores/topology.yaml');
    await workbench.openFile(topology);
    await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    await waitForLineMark(workbench, '10.1.2.1', /^$/);
  });

  await tally.step('the simulation follows an edit of the plan file that hides the report', async () => {
    await workbench.tab(/report · topology\.yaml/).click();
    await workbench.openFile(plan);
    await page
      .locator('.monaco-editor[data-uri$="topology.plan.yaml"] .view-line', { hasText: 'qps' })
      .click();
    for (const key of ['End', '0']) await page.keyboard.press(key);
    await verdictItem(/✕ Simulated: z3/, '.error-kind').waitFor();
    // Ten times the queries take ten times the CPU.
    await workbench.lenses(/CPU\s2\d\d\s%\s→\s3\d\d\s%/);
    await workbench.runCommand('File: Revert File');
    await verdictItem(/✓ Simulated: z3/).waitFor();
  });

  await tally.step(
    'a plan file that breaks on the disk takes the outcomes away until it is mended',
    async () => {
      await workbench.closeAll();
      await workbench.openFile(topology);
      await withFile(
        editor,
        plan,
        (text) => `${text}objectives: [`,
        async () => {
          await verdictItem(/✕ topology\.plan\.yaml/).waitFor();
          await waitForLineMark(workbench, '10.1.3.1', /^$/);
        },
      );
      await waitForLineMark(workbench, '10.1.3.1', /✕ down/);
    },
  );

  await tally.step('a click in the drawing also fails a PD member, and Save writes a scenario', async () => {
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.clickUntil(
      report.getByRole('button', { name: /^Fail PD 10\.1\.1\.1:2379/, pressed: false }),
      report.locator('[data-part-down^=pd]'),
    );
    await waitForLineMark(workbench, '10.1.1.1', /^✕ down$/);
    await workbench.lenses(/✕\s1\sof\s3\sPD/);
    await page.keyboard.press('Enter');
    await workbench.lenses(/2\sof\s3\sPD/);
    await workbench.clickUntil(button('Save'), workbench.tab('z3-down.scenario.yaml'));
    await workbench.eventually(() => assert.match(read('failing/z3-down.scenario.yaml'), /fail: zone=z3/));
  });

  await tally.step(
    'without an editor, the palette takes the last cluster, and "network" finds its links',
    async () => {
      await workbench.reset();
      await workbench.runCommand('Regionwise: Simulate Failure…');
      await page.locator('.quick-input-title', { hasText: topology }).waitFor();
      await page.getByPlaceholder('What fails?').fill('network');
      // The rows move once more when the extension has ranked them, which removes their headings.
      const headings = page.locator('.quick-input-list-separator:visible');
      await workbench.eventually(async () => assert.equal(await headings.count(), 0));
      await workbench.pick('Link z1–z2');
      await report.locator('.panel.open .severed').waitFor();
    },
  );

  await tally.step(
    'Try it shows the same cut with forwarding, and a button writes that setting',
    async () => {
      const setting = 'enable-forwarding: true';
      await button('Try it').click();
      await report.locator('.panel.open .proposed', { hasText: 'enable-forwarding' }).waitFor();
      await report.locator('.panel.open [data-figure=downtime]', { hasText: '30 s' }).waitFor();
      assert.ok(!read(topology).includes(setting), 'no file has changed yet');
      await button('Write it into the file').click();
      await workbench.tab('Change plan').waitFor();
      assert.equal(read(topology).split(setting).length - 1, 2, 'TiDB and TiKV each have the setting');
    },
  );

  await tally.step('a command asks for the cluster if a plan file has no topology', async () => {
    await workbench.reset();
    writeFileSync(join(editor.workspace, 'orphan.plan.yaml'), '');
    await workbench.openFile('orphan.plan.yaml');
    await workbench.runCommand('Regionwise: Show Report');
    await page.getByPlaceholder('orphan.plan.yaml').fill('three-zones');
    await workbench.pick('three-zones/topology.yaml');
    await report.locator('header h2', { hasText: 'three-zones' }).waitFor();
  });
}
