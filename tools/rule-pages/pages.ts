/** The index of the pages in `docs/rules`. Findings link to it in editors that cannot show a rule's page themselves. */
import { type BaseLanguage, translate } from '#core/base';
import { severityName } from '#core/check/print-page';
import { documentedRules } from '#core/rules/documented';
import { rulePageOf } from '#server/rule-pages/page-of';

const introduction = {
  en: '# Rules\n\n`regionwise explain CODE` prints the whole page of a rule, with examples, fixes and sources.\n\nSome rules need more than a topology. The *plan* is [the file](../reference/plan.md) `*.plan.yaml` beside it, with the workload, the hardware and your objectives. A *dump* is [saved output of pd-ctl](../guide/quarterly-review.md#save-the-state-of-a-running-cluster).',
  'zh-cn':
    '# 规则\n\n运行 `regionwise explain CODE --lang zh-cn` 可查看规则的完整说明，包括示例、修复方法和来源。\n\n有些规则除拓扑外还需要其他文件：拓扑旁记录负载、硬件和目标的[规划文件](../reference/plan.md) `*.plan.yaml`，或[保存下来的 pd-ctl 输出](../guide/quarterly-review.md#save-the-state-of-a-running-cluster)。',
} as const;

/** The text of each page, by its path in the repository. */
export function rulePages(): ReadonlyMap<string, string> {
  return new Map((['en', 'zh-cn'] as const).map((language) => [`docs/rules/${language}.md`, page(language)]));
}

/** Returns the path of a code's page below `docs/rules`. */
export function pageFile(code: string, language: BaseLanguage): string {
  return language === 'en' ? `${code}.md` : `${code}.${language}.md`;
}

function page(language: BaseLanguage): string {
  const sections = [...documentedRules]
    .sort((a, b) => (a.code < b.code ? -1 : 1))
    .map((rule) => rulePageOf(rule, language))
    .flatMap(({ code, severity, title, why }) => [
      `## ${code}`,
      `[**${translate(title, language)}**](${pageFile(code, language)}) · ${severityName(severity, language)}`,
      ...why.split('\n\n', 1),
    ]);
  const notice = '<!-- Written by `npm run docs:rules`. Edit the rule or its page, not this index. -->';
  return `${[notice, introduction[language], ...sections].join('\n\n')}\n`;
}
