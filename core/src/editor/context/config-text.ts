/** A configuration key in words, for completion and hover. */

import { codeSpan, escapeMarkdown } from '../../base/messages/markdown';
import { type Arguments, type Language, render, type Template } from '../../base/messages/message';
import type { ConfigHelp } from '../../input/config/help';
import {
  dependenceWords,
  directionWords,
  doubtWords,
  procedureWords,
} from '../../input/schemas/changes/words';
import type { ConfigComponent, ConfigDefault } from '../../input/schemas/config/catalogue';

const words = {
  fallback: { en: 'Default: {value}', 'zh-cn': '默认值：{value}' },
  derived: { en: 'Default, set at the start: {value}', 'zh-cn': '默认值：启动时确定：{value}' },
  allowed: { en: 'Allowed: {value}', 'zh-cn': '可取：{value}' },
  bounds: { en: 'Bounds: {value}', 'zh-cn': '范围：{value}' },
  since: { en: 'since {version}', 'zh-cn': '自 {version} 起' },
  deprecated: { en: 'deprecated since {version}', 'zh-cn': '自 {version} 起弃用' },
  removed: { en: 'removed in {version}', 'zh-cn': '自 {version} 起移除' },
  replacedBy: { en: 'now: {value}', 'zh-cn': '现为：{value}' },
  notYet: { en: '**{version} does not have this key yet.**', 'zh-cn': '**{version} 尚无此项。**' },
  gone: { en: '**{version} no longer has this key.**', 'zh-cn': '**{version} 已无此项。**' },
  online: {
    en: 'A change can be made online, without a restart.',
    'zh-cn': '可在线修改，无需重启。',
  },
  restart: { en: 'A change needs a restart of {component}.', 'zh-cn': '修改后需重启 {component}。' },
  bootstrap: {
    en: 'Used only when the cluster starts for the first time. Later PD keeps its own value; change it \
with `pd-ctl` or `SET CONFIG`.',
    'zh-cn': '仅在集群初始化时生效：之后以 PD 保存的值为准，用 `pd-ctl` 或 `SET CONFIG` 修改。',
  },
  hidden: { en: 'Undocumented, for developers.', 'zh-cn': '未公开，供开发者使用。' },
  source: {
    en: 'Source: the configuration of {component} as its releases read it (v5.0 to v8.5)',
    'zh-cn': '依据：{component} 各发布版本读取的配置（v5.0 至 v8.5）',
  },
} as const satisfies Readonly<Record<string, Template>>;

const names: Readonly<Record<ConfigComponent, string>> = {
  pd: 'PD',
  tidb: 'TiDB',
  tikv: 'TiKV',
  tiflash: 'TiFlash',
  'tiflash-learner': 'TiFlash',
  tiproxy: 'TiProxy',
  ticdc: 'TiCDC',
};

/** Paragraphs of Markdown: meaning, facts, what a change takes, source. */
export function configParagraphs(help: ConfigHelp, version: string, language: Language): string[] {
  const format = (word: keyof typeof words, args: Arguments = {}) =>
    render({ template: words[word], args }, language);
  const component = names[help.component];
  const presence =
    help.presence === 'not-yet'
      ? [format('notYet', { version: escapeMarkdown(version) })]
      : help.presence === 'removed'
        ? [format('gone', { version: escapeMarkdown(version) })]
        : [];
  return [
    ...presence,
    ...(help.meaning === undefined ? [] : [meaningIn(help.meaning, language)]),
    factsOf(help, language, format).join(' · '),
    [...changeOf(help, language, format), ...(help.hidden ? [format('hidden')] : [])].join(' '),
    format('source', { component }),
  ];
}

function changeOf(
  { change, persisted, component, key }: ConfigHelp,
  language: Language,
  format: (word: keyof typeof words, args?: Arguments) => string,
): string[] {
  if (change === undefined) return [];
  const sentences = (...templates: (Template | undefined)[]) =>
    templates.flatMap((template) =>
      template ? render({ template, args: { subject: codeSpan(key) } }, language) : [],
    );
  const exception = change.except && directionWords[change.except];
  if (change.how === 'never') return sentences(dependenceWords[change.because], exception);
  if (change.how === 'procedure') return sentences(procedureWords[change.procedure], exception);
  if (change.isDoubtful) return sentences(doubtWords, exception);
  return [format(persisted ? 'bootstrap' : change.how, { component: names[component] })];
}

function factsOf(
  help: ConfigHelp,
  language: Language,
  format: (word: keyof typeof words, args?: Arguments) => string,
): string[] {
  const { since, deprecated, removed, replacedBy, derived, bounds, allowed, unit } = help;
  const fallback = literalOf(help.fallback);
  const isDerived = fallback === undefined && derived !== undefined;
  return [
    [help.type, unit?.[language]].filter((part) => part !== undefined).join(', '),
    ...(fallback === undefined ? [] : [format('fallback', { value: codeSpan(fallback) })]),
    ...(isDerived ? [format('derived', { value: derived[language] })] : []),
    ...(allowed === undefined ? [] : [format('allowed', { value: allowed.map(codeSpan).join(', ') })]),
    ...(bounds === undefined ? [] : [format('bounds', { value: codeSpan(bounds[language]) })]),
    ...(since === undefined ? [] : [format('since', { version: since })]),
    ...(deprecated === undefined ? [] : [format('deprecated', { version: deprecated })]),
    ...(removed === undefined ? [] : [format('removed', { version: removed })]),
    ...(replacedBy === undefined ? [] : [format('replacedBy', { value: replacedBy[language] })]),
  ];
}

/** A default as it would be written; nothing where none is known. */
function literalOf(fallback: ConfigDefault): string | undefined {
  if (fallback === null) return undefined;
  if (typeof fallback === 'object') return Array.isArray(fallback) ? JSON.stringify(fallback) : undefined;
  return fallback === '' ? '""' : String(fallback);
}

function meaningIn(meaning: Template, language: Language): string {
  return language === 'zh-cn' ? `${meaning[language]}。` : sentence(meaning[language]);
}

function sentence(text: string): string {
  const first = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(first) ? first : `${first}.`;
}
