import { type Described, listOf, message, nearest, newestLts, tr, translate } from '#core/base';
import { printPage, severityName } from '#core/check';
import { fieldsNamed, variableNamed } from '#core/editor';
import { describePlanKey, listPlanKeys, settingsNamed, similarPlanKeys, similarSetting } from '#core/input';
import { resourceNames, toJson } from '#core/model';
import { documentedRules, findDocumentedRule } from '#core/rules';
import { rulePageOf } from '../../rule-pages/page-of';
import { type Call, type CliCommand, type CommandEnd, refuse, type UsageRefusal } from '../command';
import { formatFlag } from '../flags';
import { cliMessages } from '../messages';
import { markdownText } from '../output/markdown-text';
import { keyText, planHelp } from '../output/plan-keys';
import { settingsAsJson, settingsText } from '../output/settings';
import { formatTable } from '../text/table';

/** `regionwise explain CODE` prints the page of a finding's code, and `explain KEY` describes a key. Alone, it lists all codes. */
export const explain: CliCommand = {
  name: 'explain',
  operands: '[CODE|KEY]',
  about: tr('explain a finding with its sources, a key of the plan file or a setting of a server'),
  examples: [
    {
      line: 'regionwise explain labels/missing-level',
      about: tr('the page of a rule'),
    },
    {
      line: 'regionwise explain workload.hotData',
      about: tr('a key of the plan file'),
    },
    {
      line: 'regionwise explain storage.block-cache.capacity',
      about: tr('a setting of a server'),
    },
    {
      line: 'regionwise explain',
      about: tr('all rules'),
    },
  ],
  flags: [formatFlag('text', 'json')],
  exits: {
    clean: tr('the page was printed'),
  },
  run,
};

async function run(call: Call): Promise<CommandEnd | UsageRefusal> {
  const { paths, flags, language, terminal, style } = call;
  const asJson = flags.text('format') === 'json';
  const term = pageOfTerm(paths.join(' '), call);
  const [code, ...extraOperands] = term ? [term] : paths;
  if (extraOperands.length > 0)
    return refuse(message(cliMessages.tooManyOperands, { what: 'CODE', count: paths.length }));
  if (code === undefined) {
    terminal.out(
      asJson
        ? explainJson({ rules: documentedRules.map((rule) => ruleAsJson(rule, call)) })
        : ruleTable(call),
    );
    return {};
  }
  const rule = findDocumentedRule(code.toLowerCase());
  if (rule === undefined) return explainKey(code, call);
  const markdown = printPage(rulePageOf(rule, language), language);
  terminal.out(asJson ? explainJson({ ...ruleAsJson(rule, call), markdown }) : markdownText(markdown, style));
  return {};
}

/** The rule or the key that explains each cause of an order that is no hardware. */
const pagesOfCauses = [
  ['regions', 'resources/regions-per-store'],
  ['restore', 'objectives.restore'],
] as const;

/** Returns the code or the key that explains a term of the answers, such as `Region capacity`. */
function pageOfTerm(term: string, { language }: Call): string | undefined {
  return pagesOfCauses.find(([resource]) =>
    (['en', language] as const).some(
      (one) => translate(resourceNames[resource], one).toLowerCase() === term.toLowerCase(),
    ),
  )?.[1];
}

/** Describes a key of the plan file. The word `plan` lists all keys. */
function explainKey(key: string, call: Call): CommandEnd | UsageRefusal {
  const { flags, language, terminal, style } = call;
  const help = describePlanKey(key, language);
  if (help === undefined && key !== 'plan') return explainSetting(key, call);
  if (flags.text('format') === 'json') terminal.out(explainJson(help ?? { keys: listPlanKeys(language) }));
  else terminal.out(help ? keyText(help, style, language) : planHelp(style, language));
  return {};
}

/** The end of a key such as `enable` fits too many settings to print them all. */
const maxSettings = 6;

/** Describes a setting for each server that has it, and a system variable or a field of that name. */
function explainSetting(key: string, { flags, language, terminal, style }: Call): CommandEnd | UsageRefusal {
  const settings = settingsNamed(key);
  const others = [variableNamed(key, newestLts) ?? [], fieldsNamed(key)].flat();
  // A word such as `memory` ends several keys of the plan file, which are the likelier meaning.
  const endsPlanKey = similarPlanKeys(key).some((planKey) => planKey.endsWith(`.${key}`));
  if (settings.length + others.length === 0 || endsPlanKey) return refuseUnknownCode(key);
  if (settings.length > maxSettings) {
    const keys = [...new Set(settings.map((one) => one.key))].slice(0, maxSettings);
    return refuse(message(cliMessages.noRuleNear, { code: key, near: listOf(keys, 'or') }));
  }
  terminal.out(
    flags.text('format') === 'json'
      ? explainJson(settingsAsJson({ settings, others }, language))
      : settingsText({ settings, others }, style, language),
  );
  return {};
}

function ruleAsJson({ code, severity, title }: Described, { language }: Call) {
  return { code, severity, title: translate(title, language) };
}

function explainJson(content: object): string {
  return toJson({ schema: 'regionwise/explain/1', ...content });
}

function ruleTable({ language, style }: Call): string {
  const rows = documentedRules.map(({ code, severity, title }) => [
    code,
    style.severity[severity](severityName(severity, language)),
    translate(title, language),
  ]);
  const columns = [
    { title: 'CODE', align: 'left' },
    { title: '', align: 'left' },
    { title: '', align: 'left' },
  ] as const;
  return `${formatTable(columns, rows, style.faint).join('\n')}\n`;
}

/**
 * Refuses an unknown code or key, and suggests a similar one. It also finds a code by its part after the slash, because users
 * often type only that part.
 */
function refuseUnknownCode(code: string): UsageRefusal {
  const codes = documentedRules.map((rule) => rule.code);
  const similarCode =
    codes.find((knownCode) => knownCode.endsWith(`/${code.toLowerCase()}`)) ??
    nearest(code.toLowerCase(), codes);
  const setting = code.includes('.') ? similarSetting(code) : undefined;
  const similar = [
    ...(similarCode ? [similarCode] : []),
    ...(code.includes('/') ? [] : setting ? [setting] : similarPlanKeys(code)),
  ];
  if (similar.length === 0) return refuse(message(cliMessages.noRule, { code }));
  return refuse(message(cliMessages.noRuleNear, { code, near: listOf(similar, 'or') }));
}
