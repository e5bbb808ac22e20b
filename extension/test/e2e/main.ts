/**
 * Tests the packaged extension in a real VS Code. Each test is a "walk" through some features, and all walks share one
 * editor: `npm run package && npm run test:editor [-- --all | WALK…]`. Without names, it runs the walks of a landing.
 * `--all` or `TESTS_TIER=all` adds the others.
 */

import { strict as assert } from 'node:assert';
import { mkdirSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { launchChromium, testArgs } from '../../../tools/ci/chromium';
import { Tally } from '../../../tools/ci/tally';
import { purchases } from './capacity/purchases';
import { changes } from './changes';
import { startEditor } from './editor';
import { whatFails } from './film/what-fails';
import { firstMinute } from './first-minute';
import { following } from './following';
import { journey } from './journey';
import { newClusters } from './new-clusters/new-clusters';
import { outcomes } from './outcomes';
import { planning } from './plan';
import { reshape } from './reshape';
import { rightFiles } from './right-files';
import { scenarios } from './scenarios';
import { tutorial } from './tutorial';
import type { Walk } from './walk';
import { waves } from './waves';
import { Workbench } from './workbench';
import { writing } from './writing';

const screenshots = 'out/screenshots';

const walks: Readonly<Record<string, Walk>> = {
  journey,
  writing,
  outcomes,
  waves,
  whatFails,
  tutorial,
  planning,
  purchases,
  reshape,
  following,
  // These two trust the folder. The walks above show that the extension works without that.
  changes,
  scenarios,
  // These walks leave the folder of the samples, and come last so that it need not be loaded again.
  newClusters,
  firstMinute,
  rightFiles,
};

function chooseWalks(): [string, Walk][] {
  const { values, positionals: names } = parseArgs({
    options: { all: { type: 'boolean' } },
    allowPositionals: true,
  });
  if (names.some((name) => !Object.hasOwn(walks, name)))
    throw new Error(`The walks are: ${Object.keys(walks).join(', ')}`);
  const runsAll = values.all === true || process.env.TESTS_TIER === 'all';
  return Object.entries(walks).filter(([name, { tier }]) =>
    names.length > 0 ? names.includes(name) : runsAll || tier === 'landing',
  );
}

async function main(): Promise<void> {
  const chosen = chooseWalks();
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
    for (const [name, walk] of chosen) {
      console.log(name);
      if (!walk.loadsWindow && page.url() !== editor.url) await workbench.load(editor.url);
      await walk(workbench, editor, tally);
      // The reset follows the walk, so that a run of one walk also shows that it leaves nothing open for the next.
      await workbench.reset();
    }
    await tally.step('no webview has broken its security policy', async () => {
      assert.deepEqual(workbench.policyViolations, []);
    });
    await tally.step('the log has no errors', async () => {
      assert.doesNotMatch(editor.log(), /\[error\]/i);
    });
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
