import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Figure } from './figures';

const runs = 5;
const file = 'out/first-frame.html';

/** From opening the report of a scenario to its first paint. It needs the Chromium of tools/ci/setup-editor.sh. */
export async function measureFirstFrame(): Promise<Figure[]> {
  const { launchChromium } = await import('../ci/chromium');
  const browser = await launchChromium().catch(
    (error: unknown) => void console.error(`the first frame is not measured: ${error}`),
  );
  if (browser === undefined) return [];
  try {
    mkdirSync('out', { recursive: true });
    execFileSync(
      process.execPath,
      ['dist/cli.cjs', 'simulate', 'samples/scenarios/second-failure.scenario.yaml', '--html', file],
      { stdio: 'ignore' },
    );
    const values: number[] = [];
    for (let run = 0; run < runs; run++) {
      const page = await browser.newPage();
      await page.goto(pathToFileURL(file).href);
      const paint = await page.waitForFunction(
        () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime,
      );
      values.push(Number(await paint.jsonValue()));
      await page.close();
    }
    return [{ name: 'the first frame of the report of a scenario', unit: 'ms', aim: 300, values }];
  } finally {
    await browser.close();
  }
}
