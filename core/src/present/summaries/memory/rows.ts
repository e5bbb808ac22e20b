/** Builds the table of what each process of a machine may take, for the `size` command, the hover and the tab *Capacity*. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { naturalByteFamily, printBytes } from '../../../base/units/print';
import { statusMarks } from '../../../model/results/outcome';
import type { MachineMemory } from '../../../model/results/size/memory-rows';
import type { Section, Table } from '../../summary';
import { leftColumn, rightColumn } from '../parts';

const messages = {
  process: tr('Process'),
  uses: tr('Uses'),
  mayTake: tr('May take'),
  setBy: tr('Set by'),
  advised: tr('Advised'),
};

/** Returns the table under its title. The advice stands below it, because it has the keys to set. */
export function memoryRowsSection(machine: MachineMemory, language: Language): Section {
  const { title, status, advice } = machine;
  return {
    id: 'memory-rows',
    title: status === 'ok' ? title : `${statusMarks[status]} ${title}`,
    table: memoryRowsTable(machine, language),
    items: advice ? [advice] : [],
  };
}

/** Returns what each process uses and may take, and what is advised for it. */
export function memoryRowsTable({ totalBytes, rows }: MachineMemory, language: Language): Table {
  const format = formatIn(language);
  const hasAdvice = rows.some(({ advised }) => advised);
  return {
    columns: [
      leftColumn(format(messages.process)),
      leftColumn(format(messages.uses)),
      rightColumn(format(messages.mayTake)),
      leftColumn(format(messages.setBy)),
      ...(hasAdvice ? [leftColumn(format(messages.advised))] : []),
    ],
    rows: rows.map(({ name, uses, mayTakeBytes, setBy = '', advised = '' }) => [
      name,
      uses,
      printBytes(mayTakeBytes, naturalByteFamily(totalBytes)),
      setBy,
      ...(hasAdvice ? [{ text: advised, isStrong: advised !== '' }] : []),
    ]),
  };
}

/** Returns only what each process may take, and what sets that. */
export function memoryLimitsTable(machine: MachineMemory, language: Language): Table {
  const { columns, rows } = memoryRowsTable(machine, language);
  const isKept = (_: unknown, index: number) => [0, 2, 3].includes(index);
  return { columns: columns.filter(isKept), rows: rows.map((row) => row.filter(isKept)) };
}
