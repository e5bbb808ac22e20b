/** What an import has found, and a list of what it misses. */

import type { Language, Template } from '#core/base';
import type { ImportResult } from '#core/model';
import { commandBlock } from './command';
import { html, type Markup, prose } from './markup';
import { wholePage } from './page';
import { pageStyle } from './style';
import { headline, statusSign } from './summary';

export const importTitle: Template = { en: 'Import', 'zh-cn': '导入' };

const messages = {
  written: { en: 'Written: {files}', 'zh-cn': '已写入：{files}' },
  added: { en: 'Added to: {files}', 'zh-cn': '已补充到：{files}' },
  nothingNew: { en: 'The files have all of this already.', 'zh-cn': '文件中已有这些内容。' },
  missing: { en: 'Still missing', 'zh-cn': '仍缺少' },
  how: {
    en: 'Run a command, copy its output, and click Paste. The output is added to this cluster.',
    'zh-cn': '运行命令并复制其输出，然后点击“粘贴”。输出会补充到此集群。',
  },
  copy: { en: 'Copy command', 'zh-cn': '复制命令' },
  paste: { en: 'Paste', 'zh-cn': '粘贴' },
} satisfies Record<string, Template>;

const style = `
.import-list { margin: 12px 0; padding: 0; list-style: none; }
.import-list li { margin: 0 0 14px; }
.import-step { display: flex; gap: 8px; align-items: center; margin-top: 6px; }
.import-step .command { flex: 1; min-width: 0; margin: 0; }`;

/** `isAddition`: the result's files existed before. An editor shows the buttons that paste. */
export function importPage(result: ImportResult, isAddition: boolean, language: Language): string {
  const { outcome, files, warnings, missing } = result;
  const where = files.length === 0 ? messages.nothingNew : isAddition ? messages.added : messages.written;
  const list = (items: readonly Markup[]) =>
    items.length === 0 ? undefined : html`<ul class="import-list">${items}</ul>`;
  const step = (command: string) =>
    html`<div class="import-step">${commandBlock(command, language, messages.copy)}<button type="button" class="again" data-ask="paste" hidden>${messages.paste[language]}</button></div>`;
  // Our own commands write files, and print nothing to paste.
  const isPasted = (command: string) => !command.startsWith('regionwise ');
  const lacks = missing.map(
    ({ what, how, command }) =>
      html`<li><b>${what}</b>${isPasted(command) ? step(command) : html`<p>${prose(how)}</p>${commandBlock(command, language, messages.copy)}`}</li>`,
  );
  const hasCommands = missing.some(({ command }) => isPasted(command));
  const body = html`<main><h1 class="unseen">${importTitle[language]}</h1>${headline(outcome)}
<p><small>${where[language].replace('{files}', () => files.join(', '))}</small></p>
${list(warnings.map((text) => html`<li>${statusSign('warning')} ${prose(text)}</li>`))}
${lacks.length === 0 ? undefined : html`<h3>${messages.missing[language]}</h3>`}${hasCommands ? html`<p>${messages.how[language]}</p>` : undefined}${list(lacks)}</main>`;
  return wholePage(importTitle[language], language, pageStyle + style, body);
}
