import { strict as assert } from 'node:assert';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const sites = ['fra1', 'fra2', 'ams1'];
const upTo = (count: number) => Array.from({ length: count }, (_, index) => index + 1);
/** Returns a line for each of `count` machines in each site. Their addresses end in the numbers after `first`. */
const lines = (first: number, count: number, lineOf: (address: string, site: string, n: number) => string) =>
  sites
    .flatMap((site, at) => upTo(count).map((n) => `${lineOf(`10.8.${at + 1}.${first + n}`, site, n)}\n`))
    .join('');
const host = (address: string) => `  - host: ${address}`;

function labelled(tikv: number, tidb: number, workload: string, hasRacks: boolean): [string, string] {
  const place = (site: string, n: number) => `dc: ${site}${hasRacks ? `, rack: r${2 - (n % 2)}` : ''}`;
  const store = (address: string, site: string, n: number) =>
    `${host(address)}\n    config:\n      server.labels: { ${place(site, n)}, host: kv${sites.indexOf(site) * tikv + n} }`;
  const planned = (address: string, site: string) => `  ${address}: { labels: { ${place(site, 1)} } }`;
  return [
    `server_configs:\n  pd:\n    replication.location-labels: [dc, ${hasRacks ? 'rack, ' : ''}host]
pd_servers:\n${lines(10, 1, host)}tidb_servers:\n${lines(20, tidb, host)}tikv_servers:\n${lines(0, tikv, store)}`,
    `version: v8.5.0\nworkload: { ${workload} }\nprices: { list: aws }
hardware:\n  default: { cpu: 16, memory: 64 GiB, disk: 200 GB }\n  tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB }
hosts:\n${lines(10, 1, planned)}${lines(20, tidb, planned)}`,
  ];
}

/** The topology and the plan of each cluster. */
const clusters = {
  hybrid: [['pd', 'tidb', 'tikv'].map((role) => `${role}_servers:\n${lines(0, 1, host)}`).join('')],
  racks: labelled(4, 1, 'data: 4 TB, qps: 20000', true),
  idle: labelled(5, 3, 'data: 1 TB, qps: 8000', false),
};

/** Tests the forms of the tab *Design*, with which users state places, names, hardware and addresses without YAML. */
export async function ownMachines(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  const tab = () => workbench.webview().locator('.reshape');
  const button = (name: string | RegExp) => tab().getByRole('button', { name, exact: true });
  const form = () => tab().locator('.edit-form');
  const field = (name: string) => form().getByRole('textbox', { name, exact: true });
  const row = (hasText: RegExp) => tab().locator('tr', { hasText }).waitFor({ state: 'attached' });
  const choose = async (opener: RegExp, name: string) => {
    await workbench.clickUntil(button(opener), tab().getByRole('menuitem', { name }));
    await tab().getByRole('menuitem', { name }).click();
    await form().locator(':focus').waitFor();
  };
  const shoot = async (name: string) => {
    await tab().locator('[data-part=status]:not([aria-busy]) .verdict:not(.pending)').waitFor();
    await workbench.screenshot(`own-${name}`);
  };
  const pathOf = (name: string, suffix = '') => join(editor.workspace, name, `${name}${suffix}.yaml`);
  const open = async (name: keyof typeof clusters) => {
    mkdirSync(join(editor.workspace, name));
    for (const [index, text] of clusters[name].entries())
      writeFileSync(pathOf(name, index ? '.plan' : ''), text);
    await workbench.closeAll();
    await workbench.openFile(`${name}/${name}.yaml`);
    await workbench.runCommand('Design: Reshape and Compare');
    await shoot(name);
  };

  await tally.step('three shared machines are sorted into three zones, and none is replaced', async () => {
    await open('hybrid');
    await choose(/^Layout/, 'Three zones');
    // The first two machines swap their zones.
    for (const key of ['Space', 'Tab', 'ArrowDown', 'Tab', 'ArrowUp']) await page.keyboard.press(key);
    await shoot('hybrid-question');
    await page.keyboard.press('Enter');
    const zone = (name: string) => tab().locator(`[data-place="zone=${name}"]`);
    await button('zone z1').press('Enter');
    await field('Name').fill('hall-a');
    await page.keyboard.press('Enter');
    await zone('hall-a').waitFor();
    assert.equal(await tab().locator('.shape .new').count(), 0);
    await shoot('hybrid-zones');
    await workbench.clickUntil(button('Apply'), workbench.tab('Change plan'));
    await workbench.save();
    assert.match(readFileSync(pathOf('hybrid'), 'utf8'), /host: 10\.8\.2\.1\s+config:[^-]+zone: hall-a/);
  });

  await tally.step(
    'two cities keep the far site that the user names, and a bad field keeps the proposal',
    async () => {
      await open('racks');
      await choose(/^Layout/, 'Two cities');
      await form().getByRole('radio', { name: 'ams1' }).check();
      await field('Round trip').fill('8');
      await shoot('racks-question');
      await button('Propose').click();
      await tab()
        .locator('.shape')
        .getByText(/is 8.ms away/)
        .waitFor();
      assert.equal(await tab().getByText('Removed:').count(), 0);
      await shoot('racks-cities');
      await tab().locator('[data-part=status]', { hasText: 'any two machines' }).waitFor();
      await tab().locator('.pd.new').first().click();
      await field('Address').fill('10.8.1.1');
      await page.keyboard.press('Enter');
      await form().locator('[data-field=address]').getByRole('alert').waitFor();
      await shoot('racks-refused');
      await field('Address').fill('10.8.1.12');
      await page.keyboard.press('Enter');
      await button(/10\.8\.1\.12/)
        .first()
        .waitFor();
    },
  );

  await tally.step('Apply takes the addresses as a pasted list', async () => {
    await workbench.clickUntil(button('Apply'), button('Write the files'));
    const addresses = upTo(await form().locator('input').count()).map((n) => `10.8.9.${n}`);
    // The last machine gets an address of another site, which must be confirmed.
    const lastLabel = await form().locator('label').last().textContent();
    addresses.splice(-1, 1, lastLabel?.includes('fra1') ? '10.8.2.99' : '10.8.1.99');
    const table = ['IP name', ...addresses.map((address, at) => `${address} kv${at}`)].join('\n');
    await page.evaluate((text) => navigator.clipboard.writeText(text), table);
    await form().locator('input').first().press('Control+V');
    await form().getByRole('status').waitFor();
    await shoot('racks-addresses');
    await workbench.clickUntil(button('Write the files'), button('These addresses are right'));
    assert.equal(await form().locator('.doubt').count(), 1);
    await shoot('racks-doubt');
    await workbench.clickUntil(button('These addresses are right'), workbench.tab('Change plan'));
    await workbench.save();
    const text = readFileSync(pathOf('racks'), 'utf8');
    assert.doesNotMatch(text + readFileSync(pathOf('racks', '.plan'), 'utf8'), /\.invalid/);
    for (const address of addresses) assert.ok(text.includes(`${host(address)}\n`), address);
  });

  await tally.step('fewer and larger machines, and TiFlash on S3, each take one form', async () => {
    await open('idle');
    await choose(/^More/, 'Change the TiKV machines…');
    await field('Machines').fill('6');
    await field('Disk').fill('3 TB');
    await shoot('idle-role');
    await button('Replace the machines').click();
    await row(/15, 9, 36, 9, 3/);
    await choose(/^More/, 'Run TiFlash on S3…');
    await field('Bucket').fill('orders-lake');
    await field('Endpoint').fill('https://s3.eu-central-1.amazonaws.com');
    await page.keyboard.press('Enter');
    await tab().locator('.bucket').waitFor();
    await shoot('idle-s3');
  });

  await tally.step('a form fits a pane of 500 pixels, and Escape returns to its machine', async () => {
    const wide = page.viewportSize();
    const paneWidth = await tab().evaluate(() => innerWidth);
    assert.ok(wide);
    await page.setViewportSize({ width: wide.width - 2 * (paneWidth - 500), height: 1200 });
    await button('TiDB 10.8.1.21:4000').press('Enter');
    await field('Address').waitFor();
    await shoot('narrow');
    assert.ok(await tab().evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    await page.keyboard.press('Escape');
    assert.equal(await tab().locator(':focus').getAttribute('aria-label'), 'TiDB 10.8.1.21:4000');
    await page.setViewportSize(wide);
    assert.deepEqual(workbench.policyViolations, []);
    await workbench.closeAll();
  });
}
