/** Lists the statements of `size` on memory that is short, or that was measured. */

import { formatIn, type Language, localized, message, render, tr } from '../../../base/messages/message';
import { joinList, paragraph } from '../../../base/messages/punctuation';
import { printHardwareBytes } from '../../../base/units/print';
import { markOf } from '../../../model/results/outcome';
import type { MachineMemory } from '../../../model/results/size/memory-rows';
import type { SizeResult } from '../../../model/results/size-result';
import type { Statement } from '../../summary';
import { memoryLimitsTable, memoryRowsTable } from '../memory/rows';
import { memorySizesSections } from '../memory/sizes';
import { statementsOf } from '../parts';
import { fullestBudget, namedParts } from './budgets';
import { reason, sentenceOf, why } from './heads';

const messages = {
  killed: tr('When the memory runs out, the kernel kills a process.'),
  atPeak: tr('Today’s load needs less, but a peak can make the kernel kill a process.'),
  measured: tr('TiDB uses {used}, and its limit is {limit}, so the kernel may kill the server.'),
  parts: tr('The largest parts of the needed memory are {parts}.'),
  raft: tr('Raft’s part grows with the number of Regions on the store.'),
  part: tr('{part} ({bytes})'),
  limits: tr('The limits of the processes add up like this:'),
  moreMemory: tr(
    'The disks must read what the block cache misses, so more memory means fewer reads. With the sizes marked ✓, today’s disks stay within their limit:',
  ),
};

/** The number of parts of the memory that a first screen names. */
const maxParts = 3;

export function memoryStatements(result: SizeResult, language: Language): Statement[] {
  const mark = markOf(result, 'memory');
  const isHeadline = result.outcome.decidedBy === 'memory';
  // Dividing the memory is slow, and only a machine that lacks some has any advice.
  const machines = mark ? result.memoryByProcess.filter(({ advice }) => advice) : [];
  const [first] = machines;
  const isFull = isHeadline && mark === 'failed';
  const isOvercommitted = isHeadline && !isFull && first?.status === 'warning';
  const isMeasured = isHeadline && first === undefined && mark === 'warning';
  const [sizes] = result.memoryBasis?.readsSetLimit ? memorySizesSections(result, language) : [];
  return [
    ...reason('memory-full', 'memory:harm', true, isFull && message(messages.killed)),
    ...reason('memory-peak', 'memory:harm', true, isOvercommitted && message(messages.atPeak)),
    ...why('memory-need', 'memory:need', true, isFull && largestParts(result, language)),
    ...why('memory-limits', 'memory:limits', true, isOvercommitted && message(messages.limits)).map(
      (one) => ({
        ...one,
        ...(first && { table: () => memoryLimitsTable(first, language) }),
      }),
    ),
    ...machines.flatMap((machine, at) => machineStatements(machine, at === 0, result, language)),
    ...result.memoryUse.flatMap((use) => {
      const {
        role,
        standing,
        sentence,
        observedBytes,
        limitBytes,
        details: [largest = '', ...peaks],
      } = use;
      const isCause = isMeasured && standing !== 'below' && standing !== 'unknown';
      // The headline then says what `sentence` says, without the figures.
      const isOverLimit = isCause && role === 'tidb' && observedBytes > (limitBytes ?? observedBytes);
      const amounts = { used: printHardwareBytes(observedBytes), limit: printHardwareBytes(limitBytes ?? 0) };
      const text = isOverLimit ? message(messages.measured, amounts) : sentence;
      return [
        ...(isCause ? reason : why)('memory-use', `memory:measured-${role}`, mark !== undefined, text),
        ...why('memory-use-part', `memory:part-${role}`, isCause, largest),
        ...why('memory-use-peaks', `memory:peaks-${role}`, false, peaks.length > 0 && paragraph(peaks)),
      ];
    }),
    ...why('memory-sizes', 'memory:sizes', true, sizes && message(messages.moreMemory)).map((one) => ({
      ...one,
      table: () => sizes?.table ?? { columns: [], rows: [] },
    })),
  ];
}

/** Returns the whole table of a machine's processes, which waits for `--all`, and the settings that make them fit. */
function machineStatements(
  machine: MachineMemory,
  isWorst: boolean,
  { remedies }: SizeResult,
  language: Language,
): Statement[] {
  const topic = `memory:${machine.scope}` as const;
  // A screen has one recommendation, and a tried option ends the lack of memory too.
  const isCured = remedies.some(({ remains }) => remains.length === 0);
  return [
    ...statementsOf(
      { id: 'memory-rows', topic, part: 'why', table: () => memoryRowsTable(machine, language) },
      sentenceOf(machine.title),
    ),
    ...statementsOf(
      { id: 'memory-advice', topic, part: 'todo', rank: isWorst && !isCured ? 'main' : 'detail' },
      !remedies.some(({ settings }) => settings) && machine.advice,
    ),
  ];
}

/** Names the largest parts of the memory on the fullest machine. */
function largestParts({ budgetsToday }: SizeResult, language: Language) {
  const format = formatIn(language);
  const budget = fullestBudget(
    budgetsToday.filter(({ resource, status }) => resource === 'memory' && status === 'failed'),
  );
  return (
    budget &&
    localized(() => {
      const largest = namedParts(budget, language)
        .sort((a, b) => b.bytes - a.bytes)
        .slice(0, maxParts);
      const parts = largest.map(({ label, text }) => format(messages.part, { part: label, bytes: text }));
      const sentence = format(messages.parts, { parts: joinList(parts, language) });
      return render(
        paragraph([sentence, largest[0]?.name === 'raft' ? message(messages.raft) : '']),
        language,
      );
    })
  );
}
