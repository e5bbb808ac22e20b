/**
 * Tests the packaged extension in a real VS Code. Each test is a "walk" through one feature, and all walks share one
 * editor. To run all or some of them: `npm run package && npm run test:editor [-- WALK…]`.
 */

import { mkdirSync } from 'node:fs';
import { launchChromium, testArgs } from '../../../tools/ci/chromium';
import { Tally } from '../../../tools/ci/tally';
import { acts } from './acts';
import { bare } from './bare';
import { purchases } from './capacity/purchases';
import { quarterly } from './capacity/quarterly';
import { whatIf } from './capacity/what-if';
import { changes } from './changes';
import { closedFiles } from './closed-files';
import { clusterView } from './cluster-view';
import { design } from './design';
import { editHint } from './edit-hint';
import { startEditor } from './editor';
import { whatFails } from './film/what-fails';
import { firstMinute } from './first-minute';
import { following } from './following';
import { hovers } from './hovers';
import { importClipboard } from './import';
import { journey } from './journey';
import { keptWork } from './kept-work';
import { lenses } from './lenses';
import { waves } from './maintenance/waves';
import { cutLink } from './network/cut-link';
import { cutsInDrawing } from './network/cuts-in-drawing';
import { forwarding } from './network/forwarding';
import { sites } from './network/sites';
import { outcomes } from './outcomes';
import { allClusters } from './overview/all-clusters';
import { overlays } from './overview/overlays';
import { ownMachines } from './own-machines';
import { palette } from './palette';
import { planning } from './plan';
import { reshape } from './reshape';
import { rightFiles } from './right-files';
import { sampleRows } from './sample-rows';
import { fullCluster, oddStore, pods } from './saved-state';
import { scenarios } from './scenarios';
import { tutorial } from './tutorial';
import { Workbench } from './workbench';

const screenshots = 'out/screenshots';

const walks = {
  journey,
  outcomes,
  waves,
  planning,
  palette,
  following,
  acts,
  scenarios,
  changes,
  lenses,
  bare,
  editHint,
  hovers,
  whatFails,
  whatIf,
  purchases,
  quarterly,
  reshape,
  sites,
  cutLink,
  ownMachines,
  forwarding,
  cutsInDrawing,
  keptWork,
  tutorial,
  closedFiles,
  oddStore,
  pods,
  fullCluster,
  sampleRows,
  overlays,
  // These walks leave the folder of the samples, and come last so that it need not be loaded again.
  design,
  importClipboard,
  clusterView,
  allClusters,
  firstMinute,
  rightFiles,
};

async function main(): Promise<void> {
  const names = process.argv.slice(2);
  const chosen = Object.entries(walks).filter(([name]) => names.length === 0 || names.includes(name));
  if (chosen.length < names.length) throw new Error(`The walks are: ${Object.keys(walks).join(', ')}`);
  mkdirSync(screenshots, { recursive: true });
  const editor = await startEditor('out/regionwise.vsix', 'samples');
  // Stop the editor too if the tests are interrupted.
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => void editor.stop().finally(() => process.exit(1)));
  }
  const browser = await launchChromium(testArgs);
  try {
    const page = await browser.newPage({
      viewport: { width: 1440, height: 900 },
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const workbench = new Workbench(page, screenshots);
    const tally = new Tally('e2e', (step) => workbench.screenshot(`failed-${step.replaceAll(/\W+/g, '-')}`));
    await workbench.load(editor.url);
    for (const [name, walk] of chosen) {
      console.log(name);
      await walk(workbench, editor, tally);
    }
    tally.close();
  } finally {
    await browser.close();
    await editor.stop();
  }
}

main().catch((error: unknown) => {
  console.error(error);
  process.exitCode = 1;
});
