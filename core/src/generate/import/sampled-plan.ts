/** Writes what a sample of rows measures into the plan of a cluster, whoever has written that plan. */

import { sum } from '../../base/collections/sum';
import { type Language, type Message, message, tr, verbatim } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { type Result, refused } from '../../base/result';
import { printBytes } from '../../base/units/print';
import { exactly, isExact } from '../../base/units/quantity';
import type { PlanEntry } from '../../input/formats/plan/entries';
import { dataMeasures, dataPerByteOf, type SizeKind } from '../../input/formats/plan/other-sizes';
import type { Plan } from '../../input/formats/plan/plan';
import type { ImportedTable } from '../../input/import/inventory';
import { describeCluster } from '../../model/description/describe';
import { scaled, sumIntervals } from '../../model/sizing/intervals';
import type { Subject } from '../../model/sizing/subject';
import type { InputFile } from '../../workspace/files';
import { withEntries } from '../plan/ask';
import { scaledAmount, writtenAt } from '../plan/field';
import { acceptWithEntries, type PlannedCluster } from '../plan/question';
import { importFiles } from './import';
import { compressionOf, logicalBytes, measuredBytesPerByte, sizeWarnings } from './table-sizes';
import { compressionYaml, rangeYaml } from './workload';

const messages = {
  isMeasured: tr('The used space of this cluster is known, and a sample would change no answer.'),
  noRows: tr(
    'These files have no rows to measure. Choose the CREATE TABLE statements together with some thousand rows, as INSERT or CSV.',
  ),
  sampled: tr('Rows of {sampled} of {count} tables were sampled.'),
  withSizes: tr('The data is now given before compression, as a range estimated from the sample.'),
  onlyRatio: tr('The compression is measured for a size {measure}, and fits no other kind of size.'),
  noSizes: tr('For a narrower range, also choose the output of information_schema.TABLES.'),
};

/**
 * Returns the plan's text with the compression of the sampled rows, and a note for the user. `files` are read as by
 * `import`. Refuses files without rows, and a cluster whose used space is known.
 */
export function sampledPlan(
  planned: PlannedCluster,
  { path, text }: InputFile,
  files: readonly InputFile[],
  language: Language,
): Result<{ readonly text: string; readonly note: Message }> {
  const { subject } = describeCluster(planned.cluster, planned.plan).demand;
  // Without an amount, the lenses give a size in MySQL.
  const kind = planned.plan?.workload.dataFrom ?? (subject.workload.knowsData ? 'data' : 'innodbSize');
  if (subject.measured.usedBytes !== undefined || kind === 'sizeOnDisk')
    return refused(messages.isMeasured, {});
  const imported = importFiles(files, { language });
  if (!imported.ok) return imported;
  const { tables = [], result } = imported.result;
  const sampled = tables.filter(({ sample }) => sample);
  if (sampled.length === 0) {
    // The warnings say why rows were not used.
    const reasons = result.warnings.slice(0, 1).map((warning) => message(verbatim(warning)));
    return { ok: false, problem: paragraph([message(messages.noRows), ...reasons]) };
  }
  const hasSizes = tables.some((table) => logicalBytes(table)?.mid);
  const { entries, note } = entriesFor(subject, kind, hasSizes ? tables : sampled);
  const written = withEntries(path, text, acceptWithEntries(...entries));
  if (!written.ok) return written;
  const notes = [
    message(messages.sampled, { sampled: sampled.length, count: tables.length }),
    note,
    ...(hasSizes ? sizeWarnings(tables) : [message(messages.noSizes)]),
  ];
  return { ok: true, result: { text: written.result, note: paragraph(notes) } };
}

/** The plan's own amount of data stays, because the files may cover only some of the tables. */
function entriesFor(
  { plan, workload }: Subject,
  kind: Exclude<SizeKind, 'sizeOnDisk'>,
  tables: readonly ImportedTable[],
): { readonly entries: PlanEntry[]; readonly note: Message } {
  const ratioEntry = (factor: number) => ({
    path: ['formulas', 'compression_ratio'],
    yaml: compressionYaml(scaled(compressionOf(tables), factor)),
  });
  const total = sumIntervals(tables.map((table) => logicalBytes(table) ?? exactly(0)));
  const stated = plan?.workload.data?.value;
  const innodbBytes = sum(
    tables.map(({ countedBy, dataBytes = 0 }) => (countedBy === 'innodb' ? dataBytes : 0)),
  );
  // The statistics settle how many rows a size in MySQL has, so that its wide factor is no longer needed.
  const isInMysql = kind === 'innodbSize' && innodbBytes > 0;
  if (total.mid > 0 && (!workload.knowsData || (stated && isInMysql))) {
    const data = scaled(total, stated ? stated.mid / dataPerByteOf(kind) / innodbBytes : 1);
    const dataEntry = { path: ['workload', 'data'], yaml: rangeYaml(data, printBytes), insteadOf: kind };
    return {
      entries: [dataEntry, ratioEntry(1), ...scaledBytes(plan, stated ? data.mid / stated.mid : 1)],
      note: message(messages.withSizes),
    };
  }
  // An import and the plan's tables count the bytes as the sample does.
  const isImported =
    kind === 'data' && stated && !isExact(stated) && writtenAt(plan, 'formulas.compression_ratio') !== '';
  const isCountedAlike = isImported || (workload.knowsData && stated === undefined);
  const factor = isCountedAlike ? 1 : 1 / (measuredBytesPerByte(tables, kind) * dataPerByteOf(kind));
  return {
    entries: [ratioEntry(factor)],
    note: message(messages.onlyRatio, { measure: message(dataMeasures[kind].words) }),
  };
}

/** Returns the entries that keep the plan's other amounts in proportion, if `data` is multiplied by `factor`. */
function scaledBytes(plan: Plan | undefined, factor: number): PlanEntry[] {
  return (
    [
      ['growth', 'byteRate'],
      ['hotData', 'bytes'],
    ] as const
  ).flatMap(([key, dimension]) => {
    const yaml = scaledAmount(writtenAt(plan, `workload.${key}`), dimension, factor, 3);
    return yaml === undefined ? [] : { path: ['workload', key], yaml };
  });
}
