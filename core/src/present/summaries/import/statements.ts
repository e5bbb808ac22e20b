/** Lists everything that `import` says in words. An import cannot simply be repeated with `--all`, so all of it is vital. */

import { statusAdvice, statusFile } from '../../../answers/actions/measuring/status-command';
import { shellWord } from '../../../answers/actions/shell';
import { type Message, message, type Template, tr, type Wording } from '../../../base/messages/message';
import { asClause } from '../../../base/messages/punctuation';
import { printDuration, printNumber, printShare } from '../../../base/units/print';
import { sizeKeys } from '../../../input/formats/plan/other-sizes';
import type { ImportResult } from '../../../model/results/import-result';
import type { Statement, SummaryFigure } from '../../summary';
import { statementsOf } from '../parts';

const messages = {
  oneWarning: tr(
    'The import has 1 warning<cli>, which is printed above this answer</cli>. Read it before you rely on the result.',
  ),
  warnings: tr(
    'The import has {count} warnings<cli>, which are printed above this answer</cli>. Read them before you rely on the result.',
  ),
  mean: tr('The peak load is not known yet.'),
  faster: tr('The disks hold more than the plan file expected for this day.'),
  oneMissing: tr('The input was understood, but it lacks {first}.'),
  twoMissing: tr('The input was understood, but it lacks {first}, as well as {second}.'),
  someMissing: tr('The input was understood, but {count} facts are missing, such as {first}.'),
  understood: tr('The input was understood.'),
  missing: tr('The input lacks {what}. {how}'),
  write: tr('Nothing was written. To write the files, add --output DIR.'),
  survive: tr('See which failures the cluster survives.'),
  design: tr(
    'Find a cluster for this workload.<cli> Without a measured load, give your QPS with --qps.</cli>',
  ),
  designForLoad: tr('Find a cluster for this workload.'),
  order: tr('See what to buy, and when.'),
  period: tr('Measured over'),
  reads: tr('Share of reads'),
  prepared: tr('Prepared statements'),
  preparedShare: tr('reused by {share} of the queries'),
  rowsRead: tr('Rows read'),
  rowsPerQuery: tr('{rows} for each query'),
};

const rank = 'vital';

const counted = (count: number, one: Template, several: Template) =>
  count > 0 && message(count === 1 ? one : several, { count });

const missingFrom = ({ missing }: ImportResult, source: RegExp) =>
  missing.find(({ command }) => source.test(command));

export function importStatements(
  result: ImportResult,
  historyFigures: readonly SummaryFigure[],
  isWritten: boolean,
): Statement[] {
  const { outcome, changes, notes = [], files } = result;
  const hasFiles = isWritten && files.length > 0;
  const missingLoad = missingFrom(result, /SHOW GLOBAL STATUS/);
  const missingNodes = missingFrom(result, /^regionwise design/);
  // The actions deal with these two.
  const withSteps = [missingLoad, hasFiles && missingNodes];
  const missing = changes ? [] : result.missing;
  // The status of a MySQL and a history never have nodes, so those are no gap in them.
  const gaps = missing.filter((one) => one !== missingNodes || !(result.load ?? result.history));
  // No statement of its own names a fact that has an action, so the reason begins with those.
  const inOrder = gaps.toSorted((a, b) => Number(withSteps.includes(b)) - Number(withSteps.includes(a)));
  const reason = outcome.reason ?? (markReason(result) || missingReason(inOrder));
  const others = missing.filter((one) => !withSteps.includes(one));
  // If the reason names all of them, only the way to get them is left to say.
  const areNamed = outcome.reason === undefined && !markReason(result) && gaps.length <= 2;
  // A design comes last, because it rests on the other facts.
  const toSupply = others
    .filter((one) => areNamed || !gaps.includes(one))
    .toSorted((a, b) => Number(a === missingNodes) - Number(b === missingNodes));
  return [
    ...statementsOf({ id: 'mark', topic: 'sources', part: 'reason', rank }, reason),
    ...[...historyFigures, ...loadFigures(result)].map(
      (figure, at): Statement => ({
        id: 'figure',
        topic: `measurements:${at}`,
        part: 'figures',
        rank,
        ...figure,
      }),
    ),
    ...(missingLoad ? [loadStep(result, missingLoad.command, hasFiles)] : []),
    ...statementsOf(
      { id: 'supply', topic: 'step:supply', part: 'todo', rank },
      ...toSupply.map(({ how }) => how),
    ),
    ...(hasFiles ? [nextStep(result)] : []),
    ...statementsOf(
      { id: 'write', topic: 'step:write', part: 'todo', rank },
      !isWritten && message(messages.write),
    ),
    ...statementsOf({ id: 'note', topic: 'measurements', part: 'assumed', rank }, ...notes),
    ...statementsOf(
      { id: 'missing', topic: 'sources:missing', part: 'also', rank },
      ...others
        .filter((one) => !toSupply.includes(one))
        .map(({ what, how }) => message(messages.missing, { what: asClause(what), how })),
    ),
  ];
}

/** Says why the import has no ✓, or returns false if it has one. The warnings themselves stand above the answer. */
function markReason({ warnings, load, history }: ImportResult): Message | false {
  if (history?.expected?.course === 'faster') return message(messages.faster);
  return (
    counted(warnings.length, messages.oneWarning, messages.warnings) ||
    (load?.sinceStart === true && message(messages.mean))
  );
}

function missingReason(missing: ImportResult['missing']): Message {
  const [first = '', second = ''] = missing.map(({ what }) => asClause(what));
  const template = [messages.understood, messages.oneMissing, messages.twoMissing][missing.length];
  return message(template ?? messages.someMissing, { count: missing.length, first, second });
}

function loadFigures({ load }: ImportResult): { label: Wording; text: Wording }[] {
  if (load === undefined) return [];
  const { seconds, reads, prepared, rowsRead } = load;
  const rows = [
    [messages.period, printDuration(seconds * 1000)],
    [messages.reads, reads !== undefined && printShare(reads)],
    [
      messages.prepared,
      prepared !== undefined && message(messages.preparedShare, { share: printShare(prepared) }),
    ],
    [
      messages.rowsRead,
      rowsRead !== undefined && message(messages.rowsPerQuery, { rows: printNumber(rowsRead) }),
    ],
  ] as const;
  return rows.flatMap(([label, text]) => (text ? { label: message(label), text } : []));
}

function action(id: string, title: Template, ...commands: string[]): Statement {
  return { id, topic: `step:${id}`, part: 'todo', rank, text: message(title), step: { commands } };
}

const folderOf = ({ files: [main = ''] }: ImportResult) =>
  shellWord(main.replace(/[\\/]?[^\\/]*$/, '') || '.');

function loadStep(result: ImportResult, command: string, hasFiles: boolean): Statement {
  const update = `regionwise import ${statusFile} --output ${folderOf(result)} --update`;
  return action('measure-load', statusAdvice, command, ...(hasFiles ? [update] : []));
}

/** Returns the command that asks the first question about the written files. */
function nextStep(result: ImportResult): Statement {
  const { files, changes, history, measured, tables } = result;
  const [mainFile = ''] = files;
  // An update without a topology has no limit, and so nothing to size.
  if (changes && (history?.limit !== undefined || !history))
    return action('size', messages.order, `regionwise size ${folderOf(result)}`);
  // The first file is the topology, unless only tables were imported. Then it is a plan.
  if (!mainFile.endsWith('.plan.yaml'))
    return action('survive', messages.survive, `regionwise survive ${shellWord(mainFile)}`);
  // If no table size is known, `design` needs the total size as a flag.
  const hasSize =
    !missingFrom(result, /information_schema\.tables/) || measured.some(({ key }) => sizeKeys.includes(key));
  const flag = hasSize
    ? ''
    : ` --${tables.some(({ diskPerRow }) => diskPerRow) ? 'data' : 'innodb-size'} SIZE`;
  const title = missingFrom(result, /SHOW GLOBAL STATUS|--prometheus/)
    ? messages.design
    : messages.designForLoad;
  return action('design', title, `regionwise design ${shellWord(mainFile)}${flag}`);
}
