import { type Described, message, nearest, tr, translate } from '#core/base';
import { printPage, severityName } from '#core/check';
import { toJson } from '#core/model';
import { describedBy, documented } from '#core/rules';
import { pageOf } from '../../rule-pages/page-of';
import { type Call, type Command, type Refusal, refuse } from '../command';
import { type ExitCode, exitCode } from '../exit';
import { formatFlag } from '../flags';
import { words } from '../messages';
import { markdownText } from '../output/markdown-text';
import { table } from '../text/table';

/** `regionwise explain CODE` prints the page of a finding's code. Without a code, it lists all codes. */
export const explain: Command = {
  name: 'explain',
  operands: '[CODE]',
  about: tr('explain a finding: what it means, why it matters, and its sources'),
  examples: [
    {
      line: 'regionwise explain labels/missing-level',
      about: tr('the page of a rule'),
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

async function run(call: Call): Promise<ExitCode | Refusal> {
  const { paths, flags, language, terminal, style } = call;
  const asJson = flags.text('format') === 'json';
  const [code, ...surplus] = paths;
  if (surplus.length > 0) return refuse(message(words.surplus, { what: 'CODE', count: paths.length }));
  if (code === undefined) {
    terminal.out(asJson ? json({ rules: documented.map((rule) => entry(rule, call)) }) : list(call));
    return exitCode.clean;
  }
  const rule = describedBy(code.toLowerCase());
  if (rule === undefined) return unknownCode(code);
  const markdown = printPage(pageOf(rule, language), language);
  terminal.out(asJson ? json({ ...entry(rule, call), markdown }) : markdownText(markdown, style));
  return exitCode.clean;
}

function entry({ code, severity, title }: Described, { language }: Call) {
  return { code, severity, title: translate(title, language) };
}

function json(content: object): string {
  return toJson({ schema: 'regionwise/explain/1', ...content });
}

function list({ language, style }: Call): string {
  const rows = documented.map(({ code, severity, title }) => [
    code,
    style.severity[severity](severityName(severity, language)),
    translate(title, language),
  ]);
  const columns = [
    { title: 'CODE', align: 'left' },
    { title: '', align: 'left' },
    { title: '', align: 'left' },
  ] as const;
  return `${table(columns, rows, style.faint).join('\n')}\n`;
}

/**
 * Refuses an unknown code and suggests a similar one. The part after the slash matches too, as users often type only
 * that.
 */
function unknownCode(code: string): Refusal {
  const codes = documented.map((rule) => rule.code);
  const near =
    codes.find((known) => known.endsWith(`/${code.toLowerCase()}`)) ?? nearest(code.toLowerCase(), codes);
  if (near === undefined) return refuse(message(words.noRule, { code }));
  return refuse(message(words.noRuleNear, { code, near }));
}
