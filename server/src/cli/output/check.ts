import { type Language, translate } from '#core/base';
import { type CheckResult, toJson } from '#core/model';
import { sarif } from '#core/present';
import { documented } from '#core/rules';
import { pageOf } from '../../rule-pages/page-of';
import { version } from '../../version';
import { checkGithub } from './check-github';
import { checkMarkdown } from './check-markdown';
import { checkText, type Print } from './check-text';

/** The formats of `check`, the default first. */
export const checkFormats = ['text', 'json', 'sarif', 'github', 'markdown'] as const;

export type CheckFormat = (typeof checkFormats)[number];

export function isCheckFormat(word: string): word is CheckFormat {
  return checkFormats.some((format) => format === word);
}

/** The result of `check` in a format. `texts`: path to text, for the source lines. */
export function printCheck(
  format: CheckFormat,
  result: CheckResult,
  texts: ReadonlyMap<string, string>,
  print: Print,
): string {
  switch (format) {
    case 'json':
      return toJson(result);
    case 'sarif':
      return toJson(sarif(result, sarifTool(print.language)));
    case 'github':
      return checkGithub(result);
    case 'markdown':
      return checkMarkdown(result, print.language);
    case 'text':
      return checkText(result, texts, print);
  }
}

const project = 'https://github.com/regionwise/regionwise';

function sarifTool(language: Language) {
  return {
    version,
    informationUri: project,
    rules: documented.map((rule) => ({
      code: rule.code,
      severity: rule.severity,
      title: translate(rule.title, language),
      why: pageOf(rule, language).why,
    })),
  };
}
