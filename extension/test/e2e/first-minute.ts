import { strict as assert } from 'node:assert';
import { audit, everyRule } from '../../../server/test/browser/audit';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { assertSome, type Workbench } from './workbench';

/**
 * Tests a new user's first steps: open a sample in an empty window, apply its quick fix, see its sizing and simulate a
 * failure.
 */
export async function firstMinute(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;

  await tally.step('an empty window has the icon, and "tidb" finds the commands', async () => {
    await workbench.load(editor.url.replace(/\?.*/, '?ew=true'), '.activitybar');
    const sample = page.locator('.sidebar .monaco-button', { hasText: 'Open a Sample' });
    await workbench.clickUntil(
      page.locator('.activitybar').getByRole('tab', { name: 'Regionwise', selected: false }),
      sample,
    );
    const offered = await workbench.offeredCommands('TiDB');
    assertSome(offered, /Show Report/);
    assert.doesNotMatch(
      offered.join(),
      /Design…|Create Plan|Simulate Scenario|What If|New Scenario|Capacity and Cost|Explain Stores/,
    );
    await workbench.clickUntil(sample, workbench.tab('topology.yaml'));
  });

  await tally.step('the quick fix of the sample turns ✕ into ✓, and its lenses have sizes', async () => {
    await workbench.lenses(/^✕/);
    await workbench.quickFix(/location-labels/);
    await workbench.lenses(/^✓\sSurvives/);
    await workbench.lenses(/Disks\s\d+\s%(?:\sfull)?,\slimit/);
    await workbench.save();
  });

  await tally.step('a step of the walkthrough opens the report, and gets its tick', async () => {
    const step = page.locator('.getting-started-step', { hasText: 'See the verdict' }).first();
    const button = step.locator('.monaco-button', { hasText: 'Show Report' });
    await workbench.runCommand('Welcome: Open Walkthrough');
    await workbench.pick('Get Started with Regionwise');
    await workbench.clickUntil(step, button);
    await workbench.clickUntil(button, workbench.webview().locator('.topology').first());
    await step.locator('.codicon-getting-started-step-checked').waitFor();
  });

  await tally.step(
    'the sample’s report shows the verdict and a definite result for a zone failure',
    async () => {
      const report = workbench.webview();
      await report.locator('.panel.open .verdict', { hasText: /✓\sSurvives/ }).waitFor();
      const frame = await (await report.locator('main').elementHandle())?.ownerFrame();
      assert.ok(frame);
      assert.deepEqual(await audit(frame, everyRule), []);
      const copy = report.getByRole('button', { name: 'Copy the purchase request' });
      await workbench.clickUntil(report.locator('[id$="-overview-details"]:not([open]) > summary'), copy);
      await workbench.clickUntil(copy, report.getByRole('button', { name: 'Copied' }));
      assert.match(
        await page.evaluate(() => navigator.clipboard.readText()),
        /^# Purchase request: sample\n\n/,
      );
      await workbench.clickUntil(
        report.locator('.panel.open').getByRole('button', { name: /^Fail .*z3$/, pressed: false }),
        report.locator('.simulation .verdict', { hasText: /✓.*z3/ }).first(),
      );
    },
  );
}
firstMinute.loadsWindow = true;
