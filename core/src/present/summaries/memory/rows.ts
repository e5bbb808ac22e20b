/** Builds the table of what each process of a machine may take, for the `size` command, the hover and the tab *Capacity*. */

import { formatIn, type Language, tr } from '../../../base/messages/message';
import { naturalByteFamily, printBytes } from '../../../base/units/print';
import { statusMarks } from '../../../model/results/outcome';
import type { MachineMemory } from '../../../model/results/size/memory-rows';
import type { Section } from '../../summary';
import { leftColumn, rightColumn } from '../parts';

const messages = {
  process: tr('Process'),
  uses: tr('Uses'),
  mayTake: tr('May take'),
  setBy: tr('Set by'),
  advised: tr('Advised'),
};

/** Returns the table under its title. The advice stands below it, because it has the keys to set. */
export function memoryRowsSection(
  { title, status, totalBytes, rows, advice }: MachineMemory,
  language: Language,
): Section {
  const format = formatIn(language);
  const hasAdvice = rows.some(({ advised }) => advised);
  return {
    id: 'memory-rows',
    title: status === 'ok' ? title : `${statusMarks[status]} ${title}`,
    table: {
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
    },
    items: advice ? [advice] : [],
  };
}
