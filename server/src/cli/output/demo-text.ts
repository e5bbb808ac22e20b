import { formatIn, sanitizeLine, tr } from '#core/base';
import { atLeast, type ClusterReport, formatOutcome, type ReportData } from '#core/model';
import { type Cell, commandForSameCluster } from '#core/present';
import { fittedTable } from '../text/summary-table';
import type { PrintOptions } from './check-text';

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

/** Formats the demo: one line per cluster, and up to four commands to try next. */
export function demoText({ clusters }: ReportData, print: PrintOptions): string {
  const { style, language } = print;
  const format = formatIn(language);
  const rowOf = (cluster: ClusterReport): Cell[] => {
    const outcome = cluster.overall;
    // A cluster has no verdict if its file still has placeholders (`unfilled` is the note about them), or if it is a
    // fragment.
    const verdict = outcome
      ? { text: formatOutcome(outcome), status: outcome.status }
      : (cluster.unfilled ?? format(messages.fragment));
    const hasUniqueName = clusters.filter(({ name }) => name === cluster.name).length === 1;
    const name = hasUniqueName ? cluster.name : cluster.path.split('/').slice(-2).join('/');
    return [name, mistakeCount(cluster) === 0 ? '' : String(mistakeCount(cluster)), verdict];
  };
  const columns = [
    { title: format(messages.cluster), align: 'left' },
    { title: format(messages.mistakes), align: 'right' },
    { title: format(messages.verdict), align: 'left' },
  ] as const;
  const commands = suggestions(clusters).map(([cluster, command, ...flags]) => {
    const line = sanitizeLine(`npx ${commandForSameCluster(cluster, print, command, ...flags)}`);
    return `  ${line}  ${style.faint(`# ${format(messages[command])}`)}`;
  });
  const table = fittedTable({ columns, rows: clusters.map(rowOf) }, print);
  return `${[style.strong(format(messages.title)), '', ...table, '', style.strong(format(messages.next)), ...commands].join('\n')}\n`;
}

/** Returns the number of errors and warnings. */
function mistakeCount({ file }: ClusterReport): number {
  return file.findings.filter(({ severity }) => atLeast(severity, 'warning')).length;
}

/** A command to try: the cluster to run it on, the command's name and its flags. */
type Suggestion = readonly [ClusterReport, 'check' | 'survive' | 'simulate' | 'size', ...flags: string[]];

/** Chooses, for each command, a cluster that demonstrates the command well. */
function suggestions(clusters: readonly ClusterReport[]): Suggestion[] {
  const mostFaultyCluster = clusters.toSorted((a, b) => mistakeCount(b) - mistakeCount(a))[0];
  // This cluster survives failures and has a sizing result.
  const healthyCluster = clusters.findLast(
    ({ survive, size }) => survive?.outcome.status === 'ok' && size?.uses.length,
  );
  const domain = healthyCluster?.survive?.levels[0]?.failures.find(({ domains }) => domains.length === 1)
    ?.domains[0];
  const undersizedCluster = clusters.findLast(({ size }) => size?.additions.length) ?? healthyCluster;
  const candidates: (Suggestion | undefined)[] = [
    mostFaultyCluster && [mostFaultyCluster, 'check'],
    healthyCluster && [healthyCluster, 'survive'],
    healthyCluster && domain !== undefined ? [healthyCluster, 'simulate', '--fail', domain] : undefined,
    undersizedCluster && [undersizedCluster, 'size'],
  ];
  return candidates.filter((suggestion) => suggestion !== undefined);
}
