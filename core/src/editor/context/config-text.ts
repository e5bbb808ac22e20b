/** Describes a configuration key in Markdown, for completion and hover. */

import { roleName } from '../../base/facts/roles';
import { codeSpan, escapeMarkdown } from '../../base/messages/markdown';
import { formatIn, type Language, type Template, tr, translate } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { ConfigHelp } from '../../input/config/help';
import {
  dependenceWords,
  directionWords,
  doubtWords,
  procedureWords,
} from '../../input/schemas/changes/words';
import type { ConfigComponent, ConfigDefault } from '../../input/schemas/config/catalogue';

const words = {
  fallback: tr('Default: {value}'),
  derived: tr('Default, set at the start: {value}'),
  allowed: tr('Allowed: {value}'),
  bounds: tr('Bounds: {value}'),
  since: tr('since {version}'),
  deprecated: tr('deprecated since {version}'),
  removed: tr('removed in {version}'),
  replacedBy: tr('now: {value}'),
  notYet: tr('**{version} does not have this key yet.**'),
  gone: tr('**{version} no longer has this key.**'),
  online: tr('A change can be made online, without a restart.'),
  restart: tr('A change needs a restart of {component}.'),
  bootstrap: tr(
    'Used only when the cluster starts for the first time. Later PD keeps its own value; change it with `pd-ctl` or `SET CONFIG`.',
  ),
  hidden: tr('Undocumented, for developers.'),
  source: tr('Source: the configuration of {component} as its releases read it (v5.0 to v8.5)'),
};

function nameOf(component: ConfigComponent): string {
  return roleName(component === 'tiflash-learner' ? 'tiflash' : component);
}

/** Returns paragraphs on a key's meaning, its type and default, how it can be changed, and the source. */
export function configParagraphs(help: ConfigHelp, version: string, language: Language): string[] {
  const format = formatIn(language);
  const component = nameOf(help.component);
  const presence =
    help.presence === 'not-yet'
      ? [format(words.notYet, { version: escapeMarkdown(version) })]
      : help.presence === 'removed'
        ? [format(words.gone, { version: escapeMarkdown(version) })]
        : [];
  return [
    ...presence,
    ...(help.meaning === undefined ? [] : [meaningIn(help.meaning, language)]),
    factsOf(help, language).join(' · '),
    [...changeOf(help, language), ...(help.hidden ? [format(words.hidden)] : [])].join(' '),
    format(words.source, { component }),
  ];
}

function changeOf({ change, persisted, component, key }: ConfigHelp, language: Language): string[] {
  if (change === undefined) return [];
  const format = formatIn(language);
  const sentences = (...templates: (Template | undefined)[]) =>
    templates.flatMap((template) => (template ? format(template, { subject: codeSpan(key) }) : []));
  const exception = change.except && directionWords[change.except];
  if (change.how === 'never') return sentences(dependenceWords[change.because], exception);
  if (change.how === 'procedure') return sentences(procedureWords[change.procedure], exception);
  if (change.isDoubtful) return sentences(doubtWords, exception);
  return [format(words[persisted ? 'bootstrap' : change.how], { component: nameOf(component) })];
}

function factsOf(help: ConfigHelp, language: Language): string[] {
  const { since, deprecated, removed, replacedBy, derived, bounds, allowed, unit } = help;
  const format = formatIn(language);
  const fallback = literalOf(help.fallback);
  const isDerived = fallback === undefined && derived !== undefined;
  return [
    [help.type, translate(unit, language)].filter((part) => part !== undefined).join(', '),
    ...(fallback === undefined ? [] : [format(words.fallback, { value: codeSpan(fallback) })]),
    ...(isDerived ? [format(words.derived, { value: translate(derived, language) })] : []),
    ...(allowed === undefined ? [] : [format(words.allowed, { value: allowed.map(codeSpan).join(', ') })]),
    ...(bounds === undefined ? [] : [format(words.bounds, { value: codeSpan(translate(bounds, language)) })]),
    ...(since === undefined ? [] : [format(words.since, { version: since })]),
    ...(deprecated === undefined ? [] : [format(words.deprecated, { version: deprecated })]),
    ...(removed === undefined ? [] : [format(words.removed, { version: removed })]),
    ...(replacedBy === undefined
      ? []
      : [format(words.replacedBy, { value: translate(replacedBy, language) })]),
  ];
}

/** Returns a default as it is written in a file, or undefined if it is unknown or a map. */
function literalOf(fallback: ConfigDefault): string | undefined {
  if (fallback === null) return undefined;
  if (typeof fallback === 'object') return Array.isArray(fallback) ? JSON.stringify(fallback) : undefined;
  return fallback === '' ? '""' : String(fallback);
}

function meaningIn(meaning: Template, language: Language): string {
  const text = translate(meaning, language);
  return language === 'en' ? sentence(text) : text + punctuation(language).stop;
}

function sentence(text: string): string {
  const first = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(first) ? first : `${first}.`;
}
