import type { Locator } from 'playwright-core';

/** Shows the folded links of the picture in a tab, by keyboard. */
export async function unfoldLinks(tab: Locator): Promise<void> {
  await tab.locator('.wire').first().waitFor({ state: 'attached' });
  const fold = tab.locator('details.links:not([open]) > summary');
  if ((await fold.count()) > 0) await fold.press('Enter');
}
