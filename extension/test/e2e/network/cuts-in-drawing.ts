import { strict as assert } from 'node:assert';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../../tools/ci/tally';
import type { Editor } from '../editor';
import type { Workbench } from '../workbench';
import { unfoldLinks } from './links';

const zones = [1, 2, 3];
const servers = (role: string, last: number, config = (_zone: number) => '') =>
  `${role}_servers:\n${zones.map((zone) => `  - host: 10.8.${zone}.${last}\n${config(zone)}`).join('')}`;

/** Only the stores have labels, so the zones of PD and TiDB are guessed from their subnets. */
const guessedZones = `server_configs:
  pd:
    replication.location-labels: [zone]
${servers('pd', 1)}${servers('tidb', 5)}${servers('tikv', 11, (zone) => `    config: { server.labels: { zone: z${zone} } }\n`)}`;

/** z1 and z2 are in the east, and z3 is in the west. One line joins the cities. */
const twoCities = guessedZones
  .replace('[zone]', '[region, zone]')
  .replace(/zone: z(\d)/g, (label, zone) => `region: ${zone === '3' ? 'west' : 'east'}, ${label}`);

/** Cuts and mends links in the tab *Failures*, and uses the switches of its first line. */
export async function cutsInDrawing(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const tab = () => workbench.webview().locator('main:not([data-stale]) .panel.open');
  const links = () => tab().locator('.wire button');
  const link = async (ends: string) => {
    await unfoldLinks(tab());
    return links().filter({ hasText: ends });
  };
  const shows = (selector: string, hasText: string | RegExp) =>
    tab().locator(selector, { hasText }).first().waitFor();
  const count = (selector: string) => tab().locator(selector).count();
  const open = async (path: string) => {
    await workbench.clearSimulations();
    await workbench.closeAll();
    await workbench.openFile(path);
    await workbench.showReport('Failures');
  };

  await tally.step('a click cuts a link, and each zone says what its TiDB can still do', async () => {
    await open('three-zones/topology.yaml');
    await tab().locator('.cards').first().waitFor();
    assert.equal(await count('.wire:visible, .waits'), 0, 'assumed links between zones are folded');
    await workbench.screenshot('cuts-0-whole');
    await (await link('z1 – z2')).click();
    await shows('.verdict', 'Queries from z1 and z2 fail until you act');
    assert.deepEqual(await tab().locator('.effects').allInnerTexts(), [
      '▲ a third or more fail',
      '✕ cannot reach PD’s leader',
      '✓ serves all queries',
    ]);
    assert.equal(await count('.cards [data-state]:not([data-state=""])'), 0, 'every node runs');
    assert.doesNotMatch(await tab().innerText(), /--pd-leader/);
    await workbench.screenshot('cuts-1-link');
  });

  await tally.step('a switch moves PD’s leader, and leads back to the worst case', async () => {
    const leader = () => tab().getByLabel('PD’s leader is in');
    await leader().selectOption('z3');
    await shows('.card:nth-of-type(2) .effects', 'a third or more fail');
    await workbench.screenshot('cuts-2-leader');
    await leader().selectOption('');
    await shows('.card:nth-of-type(2) .effects', 'cannot reach PD’s leader');
  });

  await tally.step('a second link cuts a zone off, and Enter mends the links', async () => {
    await (await link('z1 – z3')).press('Enter');
    await shows('.card:first-of-type .effects', 'is cut off from the majority');
    await tab().locator('.regions figcaption', { hasText: 'cut off' }).waitFor({ state: 'attached' });
    assert.deepEqual([await count('.cards [data-state=failed]'), await count('.severed')], [0, 2]);
    await workbench.screenshot('cuts-3-cut-off');
    await workbench.page.keyboard.press('Enter');
    await shows('.verdict', 'Queries from z1 and z2');
    await (await link('z1 – z2')).press('Enter');
    await tab().locator('.survival').waitFor();
  });

  await tally.step('a switch chooses how a zone fails, and a link can be cut too', async () => {
    const how = () => tab().getByLabel('How it fails');
    await tab().getByRole('button', { name: 'Fail zone z3' }).click();
    await how().selectOption('Network partition');
    await shows('.card:nth-of-type(3) .effects', 'is cut off from the majority');
    assert.equal(await count('.severed'), 2);
    await workbench.screenshot('cuts-4-partition');
    await how().selectOption('Slow disk');
    await tab().locator('.cards [data-state=impaired]').first().waitFor();
    await (await link('z1 – z2')).click();
    await shows('.down', 'link z1–z2 is cut');
    await workbench.screenshot('cuts-5-slow-disk-and-link');
    await tab().getByRole('button', { name: 'Bring back zone z3' }).click();
    await shows('.verdict', 'Queries from z1 and z2');
    assert.equal(await how().count(), 0, 'a link can only be cut');
  });

  await tally.step('with guessed zones, the zone that is left alone is the one that is cut off', async () => {
    mkdirSync(join(editor.workspace, 'guessed'));
    writeFileSync(join(editor.workspace, 'guessed/guessed.yaml'), guessedZones);
    await open('guessed/guessed.yaml');
    await tab().getByRole('button', { name: 'Fail zone z1' }).click();
    await tab().getByLabel('How it fails').selectOption('Network partition');
    await shows('.card:first-of-type .effects', 'cut off');
    await tab().locator('.cards').getByRole('button', { name: 'Fail zone z2' }).click();
    await shows('.card:nth-of-type(3) .effects', 'cut off');
    assert.equal(await count('.card:nth-of-type(3) [data-state=cutOff]'), 3);
    assert.equal(await count('.cards [data-state=cutOff], .cards [data-state=failed]'), 3);
    await workbench.screenshot('cuts-6-guessed');
  });

  await tally.step('the line between two cities cuts off the smaller one', async () => {
    const plan = 'network: { links: [{ between: [east, west], roundTrip: 30 ms }] }\n';
    writeFileSync(join(editor.workspace, 'guessed/cities.yaml'), twoCities);
    writeFileSync(join(editor.workspace, 'guessed/cities.plan.yaml'), plan);
    await open('guessed/cities.yaml');
    await (await link('east – west')).click();
    await shows('.region:has(> p > [title*=west]) .effects', 'is cut off');
    await workbench.screenshot('cuts-7-two-cities');
  });

  for (const path of [
    'three-cities/topology.yaml',
    'dr-primary/topology.yaml',
    'kubernetes/tidb-cluster.yaml',
  ])
    await tally.step(`a link of ${path} can be cut`, async () => {
      await open(path);
      await unfoldLinks(tab());
      await tab().locator('[data-fail^=link]').last().click();
      await tab().locator('.if-cut').first().waitFor();
      await workbench.screenshot(`cuts-7-${path.split('/')[0]}`);
    });

  await tally.step('the cut follows a dark theme', async () => {
    const settings = join(editor.workspace, '.vscode/settings.json');
    mkdirSync(join(editor.workspace, '.vscode'), { recursive: true });
    writeFileSync(settings, JSON.stringify({ 'workbench.colorTheme': 'Dark Modern' }));
    try {
      await workbench.webview().locator('.vscode-dark .if-cut').first().waitFor();
      await workbench.screenshot('cuts-8-dark');
    } finally {
      rmSync(settings);
    }
    await workbench.webview().locator('.vscode-light').waitFor();
    assert.deepEqual(workbench.policyViolations, []);
    await workbench.clearSimulations();
    await workbench.closeAll();
  });
}
