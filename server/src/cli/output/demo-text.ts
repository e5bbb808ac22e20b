import { formatIn, sanitizeLine, tr } from '#core/base';
import { atLeast, type ClusterReport, formatOutcome, type ReportData } from '#core/model';
import { type Cell, ownCommand } from '#core/present';
import { fittedTable } from '../text/summary-table';
import type { Print } from './check-text';

const messages = {
  title: tr('Regionwise finds mistakes in TiDB topologies, and says what each cluster survives.'),
  cluster: tr('Cluster'),
  mistakes: tr('Mistakes'),
  verdict: tr('Verdict'),
  fragment: tr('This is only a part of a cluster'),
  next: tr('Try next:'),
  check: tr('show the mistakes'),
  survive: tr('what it survives'),
  simulate: tr('downtime and repair'),
  size: tr('what to buy'),
};

/** The number of clusters that fit on one screen with the title, the commands and the path of the report. */
const clustersMost = 17;

/** Formats the demo: one line per cluster, and up to four commands to try next. */
export function demoText({ clusters }: ReportData, print: Print): string {
  const { style, language } = print;
  const format = formatIn(language);
  const row = (cluster: ClusterReport): Cell[] => {
    const outcome = cluster.survive?.outcome;
    const verdict = outcome
      ? { text: formatOutcome(outcome), status: outcome.status }
      : (cluster.unfilled ?? format(messages.fragment));
    const isUnique = clusters.filter(({ name }) => name === cluster.name).length === 1;
    const name = isUnique ? cluster.name : cluster.path.split('/').slice(-2).join('/');
    return [name, mistakesOf(cluster) === 0 ? '' : String(mistakesOf(cluster)), verdict];
  };
  const columns = [
    { title: format(messages.cluster), align: 'left' },
    { title: format(messages.mistakes), align: 'right' },
    { title: format(messages.verdict), align: 'left' },
  ] as const;
  const commands = suggestions(clusters).map(([cluster, command, ...flags]) => {
    const line = sanitizeLine(`npx ${ownCommand(cluster, print, command, ...flags)}`);
    return `  ${line}  ${style.faint(`# ${format(messages[command])}`)}`;
  });
  const table = fittedTable({ columns, rows: clusters.map(row) }, print, clustersMost);
  return `${[style.strong(format(messages.title)), '', ...table, '', style.strong(format(messages.next)), ...commands].join('\n')}\n`;
}

/** Returns the number of errors and warnings. */
function mistakesOf({ file }: ClusterReport): number {
  return file.findings.filter(({ severity }) => atLeast(severity, 'warning')).length;
}

type Suggestion = readonly [ClusterReport, 'check' | 'survive' | 'simulate' | 'size', ...flags: string[]];

/** Chooses, for each command, a cluster that demonstrates the command well. */
function suggestions(clusters: readonly ClusterReport[]): Suggestion[] {
  const faulty = clusters.toSorted((a, b) => mistakesOf(b) - mistakesOf(a))[0];
  const healthy = clusters.findLast(
    ({ survive, size }) => survive?.outcome.status === 'ok' && size?.uses.length,
  );
  const domain = healthy?.survive?.levels[0]?.failures.find(({ domains }) => domains.length === 1)
    ?.domains[0];
  const short = clusters.findLast(({ size }) => size?.additions.length) ?? healthy;
  const all: (Suggestion | undefined)[] = [
    faulty && [faulty, 'check'],
    healthy && [healthy, 'survive'],
    healthy && domain !== undefined ? [healthy, 'simulate', '--fail', domain] : undefined,
    short && [short, 'size'],
  ];
  return all.filter((one) => one !== undefined);
}
