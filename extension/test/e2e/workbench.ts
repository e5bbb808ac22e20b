import { strict as assert } from 'node:assert';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FrameLocator, Locator, Page } from 'playwright-core';
import { patienceMs } from '../../../tools/ci/chromium';

/** The timeout of a first attempt that VS Code answers alone. Each further attempt gets as much more. */
const retryMs = 3000;

/** The timeout of one attempt that needs an answer from the extension or the server. */
const answerMs = 20_000;

/** The pause between two looks at a state that no locator can describe. */
export const pollMs = 100;

/** The first rows of the explorer or, if the side bar is hidden, a restored tab. Extensions are active once they show. */
const filesShown =
  '.explorer-folders-view .monaco-list-row, .monaco-workbench.nosidebar .tabs-container .tab';

/**
 * VS Code still fades scroll bars and turns icons with `workbench.reduceMotion`, and each frame costs CPU. The durations
 * are above zero, because VS Code waits for the end of some transitions. This style does not reach into webviews.
 */
const noAnimations = `
  *, ::before { animation-duration: 1ms !important; animation-iteration-count: 1 !important }
  .scrollbar, .progress-bit { transition-duration: 1ms !important }`;

/** Drives VS Code as a user does: with keys, clicks and what is visible on the screen. */
export class Workbench {
  /** The violations of a Content Security Policy that the browser has logged. */
  readonly policyViolations: string[] = [];

  constructor(
    readonly page: Page,
    private readonly screenshotFolder: string,
  ) {
    page.setDefaultTimeout(patienceMs);
    page.on('console', (message) => {
      if (message.text().includes('Content Security Policy')) this.policyViolations.push(message.text());
    });
  }

  /** Opens a window, and waits for the selector `ready`. This costs as much as five other steps. */
  async load(url: string, ready = filesShown): Promise<void> {
    await this.page.goto(url);
    await this.waitUntilLoaded(ready);
  }

  /** Reloads with VS Code's own command, so that the open editors are restored. */
  async reload(): Promise<void> {
    await Promise.all([this.page.waitForEvent('load'), this.runCommand('Developer: Reload Window')]);
    await this.waitUntilLoaded(filesShown);
  }

  private async waitUntilLoaded(ready: string): Promise<void> {
    await this.page.locator('.monaco-workbench').waitFor();
    await this.page.addStyleTag({ content: noAnimations });
    await this.page.locator(ready).first().waitFor();
  }

  /** Opens a file, whose path may be relative to the open folder. Quick Open's cached list lacks new files, so it gets the whole path. */
  async openFile(name: string): Promise<void> {
    const path = resolve(new URL(this.page.url()).searchParams.get('folder') ?? '/', name);
    const [file = name, folder = ''] = name.split('/').reverse();
    // Until the list is filtered, its first row is a recent file, which may have the same name.
    const rows = this.page.locator('.quick-input-list .monaco-list-row.focused', { hasText: file });
    const row = rows.filter({ hasText: folder });
    // Many files have the same name, so the tab does not tell whether the right one is open.
    const text = this.page.locator(`.editor-group-container.active .monaco-editor[data-uri$="${path}"]`);
    await this.untilDone(`quick open does not find ${path}`, async (timeout) => {
      await this.typeInto('Control+P', path);
      await row.waitFor({ timeout });
      await this.page.keyboard.press('Enter');
      await text.waitFor({ timeout: answerMs });
    });
  }

  /** Runs a command from the palette by its full title. Retries, because the command may become enabled a moment later. */
  async runCommand(title: string): Promise<void> {
    const row = this.page.locator('.quick-input-list .monaco-list-row').filter({ hasText: title }).first();
    await this.untilDone(`the palette does not offer: ${title}`, async (timeout) => {
      await this.typeInto('F1', `>${title}`);
      await row.waitFor({ timeout });
      // Use a long timeout: a click that timed out may still happen later, and hit the list that the command opens.
      await row.click({ timeout: answerMs });
    });
    // Move the pointer away from the tabs, whose tooltips would otherwise appear.
    await this.page.mouse.move(720, 899);
  }

  /** Opens the report of the current cluster, and switches to one of its tabs. */
  async showReport(tab: string): Promise<void> {
    await this.runCommand('Regionwise: Show Report');
    await this.openTab(tab);
  }

  /** Switches to a tab of the open report. */
  async openTab(tab: string): Promise<void> {
    const named = (selected?: true) =>
      this.webview().getByRole('tab', { name: tab, ...(selected && { selected }) });
    await this.clickUntil(named(), named(true));
  }

  /** Opens the section *More* of the form for sizing. */
  async openMore(): Promise<void> {
    await this.clickUntil(
      this.webview().locator('#more:not([open]) > summary'),
      this.webview().locator('#more[open]'),
    );
  }

  /** Opens the fold of the tab *Capacity* that has the sliders. */
  openSliders(): Promise<void> {
    return this.openCapacityFold('others');
  }

  /** Opens the fold of the tab *Capacity* whose id ends with `name`. */
  async openCapacityFold(name: string): Promise<void> {
    const fold = `.capacity .folds details[id$="-${name}"]`;
    const opened = this.webview().locator(`${fold}[open] > summary`);
    if (await opened.isVisible()) return;
    await this.clickUntil(this.webview().locator(`${fold}:not([open]) > summary`), opened);
  }

  /** Opens a fold of the visible tab, unless it is open. */
  async openFold(hasText: string | RegExp): Promise<void> {
    const title = (state: string) =>
      this.webview().locator(`.panel.open details${state} > summary`, { hasText });
    await title('').waitFor();
    if (!(await title('[open]').isVisible())) await this.clickUntil(title(':not([open])'), title('[open]'));
  }

  /** Returns the titles in the palette that contain `filter`. */
  async offeredCommands(filter: string): Promise<string[]> {
    await this.typeInto('F1', `>${filter}`);
    await this.page.locator('.quick-input-list .monaco-list-row', { hasText: filter }).first().waitFor();
    const offered = await this.page.locator('.quick-input-list .monaco-list-row').allInnerTexts();
    await this.page.keyboard.press('Escape');
    return offered.filter((title) => title.includes(filter));
  }

  /** Picks an entry of the list that a command shows. */
  async pick(words: string): Promise<void> {
    await this.page.locator('.quick-input-list .monaco-list-row', { hasText: words }).first().click();
  }

  /** Moves the cursor to a line and a column, both counted from 1. */
  async goTo(line: number, column: number): Promise<void> {
    await this.untilDone(`the cursor does not go to ${line}:${column}`, async () => {
      await this.focusEditor();
      await this.typeInto('Control+G', `:${line}:${column}`);
      await this.page.keyboard.press('Enter');
      const status = this.page.locator('.statusbar-item', { hasText: `Ln ${line}, Col ${column}` });
      await status.first().waitFor({ timeout: answerMs });
    });
  }

  /**
   * Opens the quick input with a key and fills it. Retries, because a newly loaded webview can take the focus and
   * close it.
   */
  private async typeInto(key: string, text: string): Promise<void> {
    const input = this.page.locator('.quick-input-widget input[type=text]');
    await this.untilDone(`${key} does not open the quick input`, async (timeout) => {
      if (await input.isVisible()) await this.page.keyboard.press('Escape');
      await input.waitFor({ state: 'hidden', timeout });
      await this.page.keyboard.press(key);
      await input.fill(text, { timeout });
    });
  }

  /**
   * Repeats `attempt` until it succeeds or `patienceMs` has passed. Its timeout grows, because a busy editor would never
   * finish what is always started again too early.
   */
  private async untilDone(
    failureMessage: string,
    attempt: (timeoutMs: number) => Promise<void>,
  ): Promise<void> {
    const untilMs = performance.now() + patienceMs;
    for (let timeoutMs = retryMs; ; timeoutMs += retryMs) {
      try {
        return await attempt(timeoutMs);
      } catch (cause) {
        if (performance.now() > untilMs) throw new Error(`${failureMessage}: ${cause}`);
        await sleep(pollMs);
      }
    }
  }

  /** Waits until the assertions of `check` hold, for a state that no locator can describe, such as a file's text. */
  eventually(check: () => Promise<void> | void): Promise<void> {
    return this.untilDone('the expected state does not come', async () => check());
  }

  /** Clicks until `result` is visible, because a click is lost if a page or a lens is redrawn at that moment. */
  async clickUntil(target: Locator, result: Locator): Promise<void> {
    await this.repeatUntil(() => target.click({ timeout: answerMs }), result);
  }

  /** Presses keys in the editor until `result` is visible, because keys are lost if a webview takes the focus. */
  private async pressUntil(keys: readonly string[], result: Locator): Promise<void> {
    await this.repeatUntil(async () => {
      await this.focusEditor();
      for (const key of keys) await this.page.keyboard.press(key);
    }, result);
  }

  /**
   * Repeats a gesture until `result` is visible. Logs the number of attempts if there was more than one. A slow answer
   * looks like a lost gesture, so the target of a gesture that toggles or counts must match only before its effect.
   */
  async repeatUntil(gesture: () => Promise<void>, result: Locator): Promise<void> {
    let attempts = 0;
    await this.untilDone(`${result} does not show`, async () => {
      attempts += 1;
      // The previous attempt may have succeeded late, and the element to act on may be gone now.
      if (attempts > 1 && (await result.isVisible())) return;
      await gesture();
      await result.waitFor({ timeout: answerMs });
    });
    if (attempts > 1) console.log(`       ${attempts} attempts for ${result}`);
  }

  /** Clicks a link in a page, and waits until the cursor is on `line`, counted from 1. */
  async followLink(link: Locator, line: number): Promise<void> {
    await this.clickUntil(
      link,
      this.page.locator('.statusbar-item', { hasText: `Ln ${line}, Col ` }).first(),
    );
  }

  /** Returns the rows of the Problems view, once one of them matches `words`. */
  async problems(words: string | RegExp): Promise<string[]> {
    await this.runCommand('Problems: Focus on Problems View');
    const rows = this.page.locator('.markers-panel .monaco-list-row');
    await rows.filter({ hasText: words }).first().waitFor();
    return rows.allInnerTexts();
  }

  /** Returns the texts of the lenses, once one of them matches `words`. */
  async lenses(words: string | RegExp): Promise<string[]> {
    const lenses = this.page.locator('.codelens-decoration');
    await lenses.filter({ hasText: words }).first().waitFor();
    return lenses.allInnerTexts();
  }

  /** Returns the text of the hover at the cursor, once it matches `words`. */
  async hover(words: string | RegExp): Promise<string> {
    const hover = await this.openHover(words);
    return (await hover.allInnerTexts()).join();
  }

  /** Clicks a link in the hover at the cursor. Reopens the hover if it has closed or the link is not visible. */
  async followHover(link: string): Promise<void> {
    await this.untilDone(`the hover has no link ${link}`, async (timeout) => {
      const hover = await this.openHover(link);
      await hover.locator('a', { hasText: link }).first().click({ timeout });
    });
  }

  private async openHover(words: string | RegExp): Promise<Locator> {
    const hover = this.page.locator('.monaco-hover:not(.hidden)').filter({ hasText: words }).first();
    // An open hover never changes, so each attempt closes it first.
    await this.pressUntil(['Escape', 'Control+K', 'Control+I'], hover);
    return hover;
  }

  /** Applies the quick fix at the cursor whose title matches `words`. */
  async quickFix(words: string | RegExp): Promise<void> {
    const action = this.page.locator('.action-widget .monaco-list-row').filter({ hasText: words }).first();
    await this.pressUntil(['Control+.'], action);
    await action.click();
    await action.waitFor({ state: 'hidden' });
    // The menu closes before the edit is made. Saving in between would save nothing.
    await this.page.locator('.editor-group-container.active .tab.active.dirty').waitFor();
  }

  /** Types as a person does, key by key. */
  async type(text: string): Promise<void> {
    await this.focusEditor();
    await this.page.keyboard.type(text, { delay: 60 });
  }

  async waitForSuggestion(label: string): Promise<void> {
    await this.suggestion(label).waitFor();
  }

  /** Asks for suggestions until one has the label. */
  async suggest(label: string): Promise<void> {
    await this.pressUntil(['Escape', 'Control+Space'], this.suggestion(label));
  }

  /** Accepts the suggestion with the label. */
  async accept(label: string): Promise<void> {
    const row = this.suggestion(label);
    await row.click();
    await row.waitFor({ state: 'hidden' });
  }

  private suggestion(label: string): Locator {
    const row = this.page.locator('.suggest-widget.visible .monaco-list-row');
    return row.filter({ hasText: label }).first();
  }

  /** Leaves snippet mode. */
  async leaveSnippet(): Promise<void> {
    await this.focusEditor();
    await this.page.keyboard.press('Escape');
    await this.page.keyboard.press('Escape');
  }

  /** Returns the text of the language status for the active editor. */
  async languageStatus(): Promise<string> {
    const entries = this.page.locator('.hover-language-status');
    await this.repeatUntil(async () => {
      await this.page.mouse.move(720, 899);
      await this.page.locator('[id="status.languageStatus"]').hover();
    }, entries.first());
    return (await entries.allInnerTexts()).join('\n');
  }

  async save(): Promise<void> {
    const dirty = this.page.locator('.editor-group-container.active .tab.active.dirty');
    await this.untilDone('the file is not saved', async () => {
      await this.focusEditor();
      await this.page.keyboard.press('Control+S');
      await dirty.waitFor({ state: 'hidden', timeout: answerMs });
    });
  }

  async focusEditor(): Promise<void> {
    const focused = this.page.locator('.editor-group-container.active .monaco-editor.focused').first();
    await this.untilDone('the editor does not get the focus', async (timeout) => {
      await this.page.keyboard.press('Control+1');
      await focused.waitFor({ timeout });
    });
  }

  /** Returns the page inside the visible webview, which is nested two frames deep. */
  webview(): FrameLocator {
    return this.page.frameLocator('iframe.webview.ready:visible').last().frameLocator('#active-frame');
  }

  /** Returns the tab with a title, in any editor group. */
  tab(title: string | RegExp): Locator {
    return this.page.locator('.tab', { hasText: title }).first();
  }

  /** Clicks *Undo* in a notification. It opens their list, because a toast hides itself after some seconds. */
  async undoInNotification(words: string): Promise<void> {
    await this.runCommand('Notifications: Show Notifications');
    const notice = this.page.locator('.notifications-center .notification-list-item', { hasText: words });
    await notice.getByRole('button', { name: 'Undo' }).first().click();
  }

  /** Hides the side bar, which gives a file and its report more room. */
  async hideSideBar(): Promise<void> {
    await this.runCommand('View: Toggle Primary Side Bar Visibility');
    await this.page.locator('.part.sidebar').waitFor({ state: 'hidden' });
  }

  /** Trusts the open folder, unless it is trusted already, and closes all editors. */
  async trust(): Promise<void> {
    const restricted = this.page.locator('.statusbar-item', { hasText: 'Restricted Mode' });
    if ((await restricted.count()) > 0) {
      await this.runCommand('Workspaces: Manage Workspace Trust');
      await this.clickUntil(
        this.page.locator('.workspace-trust-editor .monaco-button', { hasText: /^Trust/ }).first(),
        this.page.locator('.workspace-trust-editor.trusted'),
      );
      await restricted.waitFor({ state: 'detached' });
    }
    await this.closeAll();
  }

  /** Saves all files, ends the simulations, and shows what a new window shows. */
  async reset(): Promise<void> {
    await this.untilDone('the window is not reset', async (timeout) => {
      await this.page.keyboard.press('Control+Alt+F10');
      await this.page.locator('.tab').first().waitFor({ state: 'detached', timeout });
      await this.page.locator('.explorer-viewlet:focus-within').waitFor({ timeout });
    });
  }

  async closePanel(): Promise<void> {
    await this.runCommand('View: Hide Panel');
    await this.page.locator('.part.panel').waitFor({ state: 'hidden' });
  }

  async closeAll(): Promise<void> {
    await this.untilDone('the editors are not closed', async (timeout) => {
      await this.page.keyboard.press('Control+Alt+F9');
      await this.page.locator('.tab').first().waitFor({ state: 'detached', timeout });
    });
  }

  async screenshot(name: string): Promise<void> {
    await this.page.screenshot({ path: `${this.screenshotFolder}/${name}.png` });
  }
}

/** Asserts that one of the texts matches, and shows all of them if none does. */
export function assertSome(texts: readonly string[], words: RegExp): void {
  assert.ok(
    texts.some((text) => words.test(text)),
    `${words} in none of\n${texts.join('\n')}`,
  );
}
