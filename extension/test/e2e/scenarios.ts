import { strict as assert } from 'node:assert';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { waitForLineMark } from './outcomes';
import type { Workbench } from './workbench';

const failingScenario = `topology: scenarios/topology.yaml
events:
  - { at: 0 s, fail: host=h1 }
expect:
  - { lost: "= 0" }
  - { rto: "< 1 s" }
`;

/**
 * Tests scenarios in the lenses, the report and the Test Explorer. Marks the folder as trusted on the way, because VS
 * Code runs tests only in a trusted folder.
 */
export async function scenarios(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const waitForHeading = (name: string) =>
    workbench.webview().getByRole('heading', { name }).first().waitFor();
  const row = (label: string) =>
    page.locator(`.test-explorer .monaco-list-row[aria-label*="${label}"]`).first();

  await tally.step('the report runs a topology’s scenario and compares it with a second run', async () => {
    await workbench.openFile('scenarios/topology.yaml');
    await workbench.showReport('Failures');
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: 'Scenarios…' }),
      page.locator('.quick-input-widget'),
    );
    await workbench.pick('full-disk.scenario.yaml', () => workbench.screenshot('scenario-choice'));
    await waitForHeading('Scenario full-disk');
    const lastStep = workbench.webview().locator('.course [data-step]').last();
    await workbench.clickUntil(lastStep, lastStep.and(workbench.webview().locator('[aria-current=true]')));
    await waitForLineMark(workbench, '10.30.1.12', /full disk for 30 min/);
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: 'Compare', exact: true }),
      page.locator('.quick-input-widget'),
    );
    await workbench.pick('Power cut…');
    await workbench.pick('Zone z1');
    await waitForHeading('Two runs side by side');
    await workbench.screenshot('scenario-compared');
  });

  await tally.step('Show Report returns from a scenario to the topology', async () => {
    await workbench.focusEditor();
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.webview().getByRole('tab', { name: 'Overview', selected: true }).waitFor();
    assert.equal(await workbench.webview().locator('.simulation').count(), 0);
  });

  await tally.step('a scenario’s lens runs it, and an event in the report links to its line', async () => {
    await workbench.closeAll();
    await workbench.openFile('scenarios/second-failure.scenario.yaml');
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: 'Simulate this scenario' }),
      workbench.webview().getByRole('heading', { name: 'Scenario second-failure' }).first(),
    );
    await waitForLineMark(workbench, 'lost', /✓ met/);
    const [details, events] = ['-details', '-events-0'].map((id) => `.simulation details[id$="${id}"]`);
    const closed = (fold = '') => workbench.webview().locator(`${fold}:not([open]) > summary`);
    const link = workbench.webview().locator(`${events} button`, { hasText: 'line 5' }).first();
    await workbench.clickUntil(closed(details), workbench.webview().locator(`${events} > summary`));
    await workbench.clickUntil(closed(events), link);
    await workbench.followLink(link, 5);
  });

  await tally.step('a new scenario runs as it is, and leaves marks on its lines', async () => {
    await workbench.closeAll();
    writeFileSync(join(editor.workspace, 'three-zones/zone-outage.scenario.yaml'), '');
    await workbench.openFile('three-zones/zone-outage.scenario.yaml');
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: /New\sScenario/ }),
      page.getByPlaceholder('What happens in the scenario?'),
    );
    await workbench.pick('Power is cut in zone z1', () => workbench.screenshot('scenario-new'));
    await workbench.lenses(/Simulate\sthis\sscenario/);
    await workbench.save();
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: 'Simulate this scenario' }),
      workbench.tab(/report/),
    );
    await waitForLineMark(workbench, 'unavailable', /✓ met/);
    await workbench.screenshot('scenario-marks');
  });

  await tally.step('all sample scenarios are green in the Test Explorer', async () => {
    await workbench.runCommand('Testing: Focus on Test Explorer View');
    await row('zone-outage').waitFor();
    await workbench.runCommand('Test: Run All Tests');
    await page
      .locator('.monaco-dialog-box')
      .getByRole('button', { name: /^Trust/ })
      .click();
    const names = readdirSync(join(editor.workspace, 'scenarios')).flatMap(
      (name) => /^(.+)\.scenario\.yaml$/.exec(name)?.[1] ?? [],
    );
    assert.ok(names.length >= 10);
    for (const name of names) await row(`${name} (Passed)`).waitFor();
    await row('three-zones/zone-outage (Passed)').waitFor();
    await workbench.clickUntil(row('second-failure').locator('.monaco-tl-twistie.collapsed'), row('lost'));
    await page.mouse.move(720, 899);
    await workbench.screenshot('scenarios');
  });

  await tally.step('an expectation that is not met is marked at its line', async () => {
    await workbench.closeAll();
    writeFileSync(join(editor.workspace, 'unmet.scenario.yaml'), failingScenario);
    await workbench.openFile('unmet.scenario.yaml');
    await workbench.lenses('Simulate this scenario');
    await row('unmet').waitFor();
    await workbench.runCommand('Test: Run Tests in Current File');
    await row('unmet (Failed)').waitFor();
    await page
      .locator('.editor-group-container')
      .getByText(/^Got \d/)
      .first()
      .waitFor();
    await workbench.screenshot('scenario-failed');
    assert.doesNotMatch(editor.log(), /\[error\]/i);
  });
}
