import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tally } from '../../../tools/ci/tally';
import type { Editor } from './editor';
import type { Workbench } from './workbench';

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
    cpSync('samples/kubernetes/nodes.json', join(folder, 'state/nodes.json'));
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
