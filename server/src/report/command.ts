/** This module draws shell commands in a page, with their copy buttons and the fields for their variables. */

import { type Language, type Template, tr, translate } from '#core/base';
import { nextBlock, pasteBlocks } from '#core/present';
import { tabLink, type View } from './links';
import { html, type Markup } from './markup';

const messages = {
  copy: tr('Copy'),
  copied: tr('Copied'),
  simulate: tr('Simulate'),
  capacity: tr('Capacity'),
  findings: tr('Findings'),
};

/** The shell variables that a page has input fields for. Secrets have no field, because they must not be in a page. */
const fieldLabels = {
  CLUSTER: tr('Cluster name'),
  NAMESPACE: tr('Namespace'),
  VERSION: tr('TiDB version'),
};

/**
 * Returns the commands that set shell variables for a procedure, with an input field for each variable. The page's
 * script fills the typed values into the commands.
 */
export function setupBlock(setup: readonly string[], { language, hrefOf }: View): Markup | undefined {
  if (setup.length === 0) return undefined;
  const fields = Object.entries(fieldLabels)
    .filter(([name]) => setup.some((line) => line.startsWith(`export ${name}=`)))
    .map(
      ([name, label]) =>
        html`<label>${translate(label, language)}<input type="text" data-variable="${name}" autocomplete="off" spellcheck="false"></label>`,
    );
  // In an editor, drop the error message from `${CLUSTER:?message}`, because the field already asks for the name.
  const isSavedPage = hrefOf !== undefined;
  const lines = setup.map((line) =>
    isSavedPage ? line : line.replace(/^(export CLUSTER="\$\{CLUSTER:\?).*/, '$1}"'),
  );
  return html`${fields.length === 0 ? undefined : html`<div class="names scripted">${fields}</div>`}${commandBlock(lines.join('\n'), language)}`;
}

/**
 * Returns the button that an editor shows instead of a `regionwise` command. If the command has `--fail`, the button
 * simulates that failure. Otherwise it opens the tab with the command's answer.
 */
export function commandButton(command: string, view: View): Markup {
  const { language, cluster } = view;
  const [, quotedDomain, unquotedDomain] = / --fail (?:'([^']*)'|(\S+))$/.exec(command) ?? [];
  const failedDomain = quotedDomain ?? unquotedDomain;
  if (failedDomain !== undefined)
    return html`<button type="button" class="act" data-simulate="${failedDomain}"${cluster && html` data-cluster="${cluster}"`} hidden>${translate(messages.simulate, language)}</button>`;
  const tab = command.startsWith('regionwise size') ? 'capacity' : 'findings';
  return tabLink(tab, `${translate(messages[tab], language)} ›`, view);
}

/** Returns the commands in the blocks that can each be pasted at once. */
export function commandBlocks(commands: readonly string[], language: Language): Markup[] {
  return pasteBlocks(commands).map(
    (block, index) =>
      html`${index === 0 ? undefined : html`<p class="note then">${translate(nextBlock, language)}</p>`}${commandBlock(block.join('\n'), language)}`,
  );
}

/** Returns a shell command with a copy button. The button needs the page's script. */
export function commandBlock(command: string, language: Language, label: Template = messages.copy): Markup {
  return html`<div class="command"><code>${command}</code><button type="button" class="scripted" data-copied="${translate(messages.copied, language)}">${translate(label, language)}</button></div>`;
}

/** Returns a button that copies a text that the page does not show. */
export function copyButton(text: string, label: string, language: Language): Markup {
  return html`<button type="button" class="act scripted" data-text="${text}" data-copied="${translate(messages.copied, language)}">${label}</button>`;
}
