/** This module prints a setting of a server for `explain KEY`, in the words of the editor's hover. */

import { type Language, newestLts, translate } from '#core/base';
import { configParagraphs } from '#core/editor';
import { configHelp, type NamedSetting } from '#core/input';
import { wrapped } from '#core/model';
import { maxLineWidth } from '../help';
import type { Style } from '../style';

const helpsOf = (settings: readonly NamedSetting[]) =>
  settings.flatMap(({ component, key }) => configHelp(component, key, newestLts) ?? []);

/** Returns a section for each setting, with its default in the newest LTS release. */
export function settingsText(settings: readonly NamedSetting[], style: Style, language: Language): string {
  const sections = helpsOf(settings).map((help) => [
    `${style.strong(help.key)} ${style.faint(`(${help.component} ${newestLts})`)}`,
    ...configParagraphs(help, newestLts, language)
      .flatMap((paragraph) => wrapped(paragraph.replace(/^\*\*|\*\*$|\\(?=\.)/g, ''), maxLineWidth - 2))
      .map((line) => `  ${line}`),
  ]);
  return sections.map((lines) => `${lines.join('\n')}\n`).join('\n');
}

/** Returns the same settings as data. */
export function settingsAsJson(settings: readonly NamedSetting[], language: Language) {
  return helpsOf(settings).map(({ component, key, type, meaning, fallback, derived, allowed, presence }) => ({
    component,
    key,
    version: newestLts,
    isInVersion: presence === 'present',
    type,
    description: translate(meaning, language) ?? null,
    default: fallback,
    derivedDefault: translate(derived, language) ?? null,
    values: allowed ?? [],
  }));
}
