import { strict as assert } from 'node:assert';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import { waitForLineMark } from './line-marks';
import type { Workbench } from './workbench';

const failingScenario = `topology: scenarios/topology.yaml
events:
  - { at: 0 s, fail: host=h1 }
expect:
  - { lost: "= 0" }
  - { rto: "< 1 s" }
`;

/** Tests scenarios in the lenses, the report and the Test Explorer. */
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
    await workbench.pick('full-disk.scenario.yaml');
    await waitForHeading('Scenario full-disk');
    const lastStep = workbench.webview().locator('.course [data-step]').last();
    await workbench.clickUntil(lastStep, lastStep.and(workbench.webview().locator('[aria-current=true]')));
    await waitForLineMark(workbench, '10.30.1.12', /full.*30 min/);
    await workbench.clickUntil(
      workbench.webview().getByRole('button', { name: 'Compare', exact: true }),
      page.locator('.quick-input-widget'),
    );
    await workbench.pick('Power cut…');
    await workbench.pick('Zone z1');
    await waitForHeading('Two runs');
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

  await tally.step('a new scenario is green in the Test Explorer, which names it by its path', async () => {
    await workbench.closeAll();
    cpSync('samples/three-zones', join(editor.workspace, 'drill'), { recursive: true });
    writeFileSync(join(editor.workspace, 'drill/zone-outage.scenario.yaml'), '');
    await workbench.openFile('drill/zone-outage.scenario.yaml');
    await workbench.clickUntil(
      page.locator('.codelens-decoration a', { hasText: /New\sScenario/ }),
      page.getByPlaceholder('What happens in the scenario?'),
    );
    await workbench.pick('Power is cut in zone z1');
    await workbench.lenses(/Simulate\sthis\sscenario/);
    await workbench.save();
    // VS Code runs tests only in a trusted folder.
    await workbench.trust();
    await workbench.openFile('drill/zone-outage.scenario.yaml');
    await workbench.runCommand('Testing: Focus on Test Explorer View');
    await row('scenarios/second-failure').waitFor();
    await workbench.runCommand('Test: Run Tests in Current File');
    await row('drill/zone-outage (Passed)').waitFor();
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
  });
}
