import type { Language, Template } from '#core/base';
import { html, type Markup } from './markup';

const messages = {
  copy: { en: 'Copy', 'zh-cn': '复制' },
  copied: { en: 'Copied', 'zh-cn': '已复制' },
} satisfies Record<string, Template>;

/** A command for a shell, with a button that copies it. The button needs the page's script. */
export function commandBlock(command: string, language: Language, label: Template = messages.copy): Markup {
  return html`<div class="command"><code>${command}</code><button type="button" class="scripted" data-copied="${messages.copied[language]}">${label[language]}</button></div>`;
}
