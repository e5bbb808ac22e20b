import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';

/** Debian's Chromium without the browser's own windows, which cost CPU even unseen. Playwright's download is not used. */
const executablePath = process.env.CHROMIUM ?? '/usr/lib/chromium/chromium-headless-shell';

/** Without the flags about background work the browser calls home, and waits where there is no network. */
const args = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** The pages and workers of tests live too briefly to gain from V8's slowest optimizer. Benchmarks keep it. */
export const testArgs = ['--js-flags=--no-turbofan'];

/** Starts a headless Chromium; the caller closes it. */
export function launchChromium(moreArgs: readonly string[] = []): Promise<Browser> {
  if (!existsSync(executablePath)) {
    throw new Error(
      `${executablePath} is missing: run "tools/ci/setup-packages.sh browser", or set CHROMIUM`,
    );
  }
  const env = { ...process.env, FONTCONFIG_FILE: resolve('tools/ci/fonts.conf') };
  return chromium.launch({ executablePath, args: [...args, ...moreArgs], env, headless: true });
}

/**
 * The longest time that a test waits for a page. It only finds hangs, so it allows for a very busy machine. Set
 * `PATIENCE_MS` to see a failure sooner.
 */
export const patienceMs = Number(process.env.PATIENCE_MS ?? 120_000);

/** Opens a page whose waits have that patience. */
export async function newPage(browser: Browser, options?: BrowserContextOptions): Promise<Page> {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(patienceMs);
  return page;
}
