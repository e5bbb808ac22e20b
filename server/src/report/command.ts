import type { Language, Template } from '#core/base';
import { html, type Markup } from './markup';

const messages = {
  copy: { en: 'Copy', 'zh-cn': '复制' },
  copied: { en: 'Copied', 'zh-cn': '已复制' },
} satisfies Record<string, Template>;

/** The variables that a page has fields for. A secret does not belong into a page. */
const fieldLabels = {
  CLUSTER: { en: 'Cluster name', 'zh-cn': '集群名称' },
  NAMESPACE: { en: 'Namespace', 'zh-cn': '命名空间' },
  VERSION: { en: 'TiDB version', 'zh-cn': 'TiDB 版本' },
} satisfies Record<string, Template>;

/** A field for each name that these lines of setup ask for. The page's script fills it into all commands. */
export function nameFields(setup: readonly string[], language: Language): Markup | undefined {
  const fields = Object.entries(fieldLabels)
    .filter(([name]) => setup.some((line) => line.startsWith(`export ${name}=`)))
    .map(
      ([name, label]) =>
        html`<label>${label[language]}<input type="text" data-variable="${name}" autocomplete="off" spellcheck="false"></label>`,
    );
  return fields.length === 0 ? undefined : html`<div class="names scripted">${fields}</div>`;
}

/** A command for a shell, with a button that copies it. The button needs the page's script. */
export function commandBlock(command: string, language: Language, label: Template = messages.copy): Markup {
  return html`<div class="command"><code>${command}</code><button type="button" class="scripted" data-copied="${messages.copied[language]}">${label[language]}</button></div>`;
}
