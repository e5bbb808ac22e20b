import { execFileSync } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import type { Browser, FrameLocator } from 'playwright-core';
import { pack } from '../playground/page/packed-text';
import type { TextFile } from '../playground/page/sample';
import type { Figure } from './figures';

/** Opens the playground with these files, and returns the frame of its report. */
export type OpenReport = (files: readonly TextFile[]) => Promise<FrameLocator>;

/** Builds the playground and measures in it. It needs the Chromium of tools/ci/setup-editor.sh. */
export async function inPlayground(measure: (open: OpenReport) => Promise<Figure[]>): Promise<Figure[]> {
  const { launchChromium } = await import('../ci/chromium');
  const browser = await launchChromium().catch(
    (error: unknown) => void console.error(`the playground is not measured: ${error}`),
  );
  if (browser === undefined) return [];
  try {
    execFileSync('npx', ['tsx', 'tools/playground/main.ts'], { stdio: 'ignore' });
    return await measure((files) => openReport(browser, files));
  } finally {
    await browser.close();
  }
}

async function openReport(browser: Browser, files: readonly TextFile[]): Promise<FrameLocator> {
  for (const earlier of browser.contexts()) await earlier.close();
  const page = await browser.newPage({ viewport: { width: 1400, height: 900 } });
  const packed = await pack(JSON.stringify({ name: 'racks', files }));
  await page.goto(`${pathToFileURL('out/playground.html').href}#files=${packed}`);
  return page.frameLocator('#frames iframe');
}
