/** The rule reference in `docs/rules`. Findings link to it in editors that cannot show a rule's page themselves. */
import { type Language, translate } from '#core/base/messages/message';
import { severityName } from '#core/check/rule-page';
import { documented } from '#core/rules/documented';

const introduction = {
  en: '# Rules\n\n`regionwise explain CODE` prints the whole page of a rule, with examples, fixes and sources.',
  'zh-cn':
    '# 规则\n\n运行 `regionwise explain CODE --lang zh-cn` 可查看规则的完整说明，包括示例、修复方法和来源。',
} as const;

/** The text of each page, by its path in the repository. */
export function rulePages(): ReadonlyMap<string, string> {
  return new Map((['en', 'zh-cn'] as const).map((language) => [`docs/rules/${language}.md`, page(language)]));
}

function page(language: Language): string {
  const sections = [...documented]
    .sort((a, b) => (a.code < b.code ? -1 : 1))
    .flatMap(({ code, severity, title, why }) => [
      `## ${code}`,
      `**${translate(title, language)}** · ${severityName(severity, language)}`,
      ...translate(why, language).split('\n\n', 1),
    ]);
  const notice = '<!-- Written by `npm run docs:rules`. Edit the rule, not this page. -->';
  return `${[notice, introduction[language], ...sections].join('\n\n')}\n`;
}
