import { type Language, type Template, tr, translate } from '#core/base';
import { html, type Markup } from './markup';

const messages = {
  copy: tr('Copy'),
  copied: tr('Copied'),
};

/** The variables that a page has fields for. A secret does not belong into a page. */
const fieldLabels = {
  CLUSTER: tr('Cluster name'),
  NAMESPACE: tr('Namespace'),
  VERSION: tr('TiDB version'),
};

/** A field for each name that these lines of setup ask for. The page's script fills it into all commands. */
export function nameFields(setup: readonly string[], language: Language): Markup | undefined {
  const fields = Object.entries(fieldLabels)
    .filter(([name]) => setup.some((line) => line.startsWith(`export ${name}=`)))
    .map(
      ([name, label]) =>
        html`<label>${translate(label, language)}<input type="text" data-variable="${name}" autocomplete="off" spellcheck="false"></label>`,
    );
  return fields.length === 0 ? undefined : html`<div class="names scripted">${fields}</div>`;
}

/** A command for a shell, with a button that copies it. The button needs the page's script. */
export function commandBlock(command: string, language: Language, label: Template = messages.copy): Markup {
  return html`<div class="command"><code>${command}</code><button type="button" class="scripted" data-copied="${translate(messages.copied, language)}">${translate(label, language)}</button></div>`;
}

/** A button that copies a text which the page does not show. */
export function copyButton(text: string, label: string, language: Language): Markup {
  return html`<button type="button" class="act scripted" data-text="${text}" data-copied="${translate(messages.copied, language)}">${label}</button>`;
}
