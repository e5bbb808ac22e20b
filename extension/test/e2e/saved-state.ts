import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nearlyFull } from '../../../server/test/lsp/work/nearly-full';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

const recordings = 'server/test/acceptance/why';

/** Tests the hint, the report and the clipboard on recordings of a real PD. */
export async function oddStore(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const { page } = workbench;
  cpSync(join(recordings, 'compression-1'), join(editor.workspace, 'odd'), { recursive: true });

  await tally.step('a fuller store has a hint, and the report shows what fills its disk', async () => {
    await workbench.closeAll();
    await workbench.openFile('odd/topology.yaml');
    await page.locator('.view-line', { hasText: /host:.*compresses\sworse/ }).waitFor();
    await workbench.lenses(/Load unknown/);
    await workbench.screenshot('odd-hint');
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.webview().getByText('What fills the disk of').scrollIntoViewIfNeeded();
    await workbench.screenshot('odd-report');
  });

  await tally.step('a copied list of stores is explained', async () => {
    await workbench.closeAll();
    const stores = readFileSync(join(recordings, 'evict-leader-1/store.json'), 'utf8');
    await page.evaluate((text) => navigator.clipboard.writeText(text), stores);
    await workbench.runCommand('Regionwise: Import from Clipboard');
    await workbench.pick('Explain the stores');
    await workbench.clickUntil(
      workbench.webview().locator('.tasks details:not([open]) > summary', { hasText: 'commands' }).first(),
      workbench.webview().getByText('regionwise why --pd'),
    );
    await workbench.screenshot('odd-clipboard');
  });

  for (const [name, file, says] of [
    ['a filtered list', 'filtered-stores-1/down.txt', 'The other stores are not listed'],
    ['an SQL table', 'sql-used-size-1/query.txt', 'does not show the cause'],
  ] as const)
    await tally.step(`${name} gets an answer that names what it cannot show`, async () => {
      await workbench.closeAll();
      // Only a page with the focus may write to the clipboard.
      await workbench.openFile('odd/topology.yaml');
      await page.evaluate(
        (text) => navigator.clipboard.writeText(text),
        readFileSync(join(recordings, file), 'utf8'),
      );
      await workbench.runCommand('Regionwise: Import from Clipboard');
      await workbench.pick('Explain the stores');
      await workbench.webview().getByText(says).first().waitFor();
      await workbench.screenshot(`odd-${name.split(' ').at(-1)}`);
    });
}

/** Types in a cluster whose findings on capacity come from the worker. */
export async function fullCluster(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  mkdirSync(join(editor.workspace, 'full/state'), { recursive: true });
  for (const [path, text] of Object.entries(nearlyFull(30, 0.66)))
    writeFileSync(join(editor.workspace, 'full', path), text);

  await tally.step('a typo in a nearly full cluster is found beside its shortage', async () => {
    await workbench.closeAll();
    await workbench.openFile('full/topology.yaml');
    await workbench.lenses(/Needs\s\d+\sTiKV.*Disks/);
    await workbench.goTo(3, 9);
    await workbench.type('x');
    await workbench.problems(/xslow-threshold/);
    await workbench.problems(/no-room-after-loss/);
    await workbench.lenses(/Needs\s\d+\sTiKV.*Disks/);
    await workbench.screenshot('full-cluster');
    await workbench.closePanel();
    await workbench.save();
  });
}

/** Follows the guide for Kubernetes, from the manifest to the real Nodes and Pods. */
export async function pods(workbench: Workbench, editor: Editor, tally: Tally): Promise<void> {
  const folder = join(editor.workspace, 'pods');
  cpSync('samples/kubernetes/tidb-cluster.yaml', join(folder, 'tidb-cluster.yaml'));

  await tally.step('a manifest alone gets a likely answer', async () => {
    await workbench.closeAll();
    await workbench.openFile('pods/tidb-cluster.yaml');
    await workbench.lenses(/probably/i);
  });

  await tally.step('saved Nodes show the Pod that cannot start', async () => {
    cpSync('samples/kubernetes/tight/nodes.json', join(folder, 'state/nodes.json'));
    await workbench.problems(/1 of 6 TiKV would stay Pending/);
    await workbench.lenses(/Pending/);
    await workbench.screenshot('pods-pending');
  });

  await tally.step('saved Pods show a majority of PD in one zone', async () => {
    const nodes = { pd: 'a1 a2 b1', tikv: 'a1 a2 a3 b1 b2 c1', tidb: 'a3 b2 c1', tiflash: 'a1 b1' };
    const rows = Object.entries(nodes).flatMap(([role, names]) =>
      names
        .split(' ')
        .map((name, at) => [`orders-${role}-${at}`, '1/1', 'Running', '0', '9d', '10.1.0.1', `node-${name}`]),
    );
    const lines = [['NAME', 'READY', 'STATUS', 'RESTARTS', 'AGE', 'IP', 'NODE'], ...rows].map(
      (cells) =>
        `${cells
          .map((cell) => cell.padEnd(20))
          .join('')
          .trimEnd()}\n`,
    );
    writeFileSync(join(folder, 'state/pods.txt'), lines.join(''));
    await workbench.lenses(/✕/);
    await workbench.closePanel();
    await workbench.runCommand('Regionwise: Show Report');
    await workbench.webview().getByText('eu-west-1c').first().waitFor();
    await workbench.screenshot('pods-report');
  });
}
