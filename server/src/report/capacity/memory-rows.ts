/** Draws what each process of a machine may take: a bar for today, and one for the advised settings. */

import { formatIn, type Language, naturalByteFamily, printBytes, sum, tr } from '#core/base';
import type { MachineMemory, MemoryRow } from '#core/model';
import { html, type Markup, prose } from '../markup';
import { gauge } from './bars';

const messages = {
  today: tr('What the processes may take today, on {total} of memory'),
  tidb: tr('TiDB takes only a part of a `memory_limit`, so its bar may show less than its setting.'),
  advised: tr('What they may take with the advised settings'),
};

const shadeOf = { tikv: 'main', tiflash: 'repair', tidb: 'rest' } as const;

/** Returns the bars of one machine. */
export function memoryBars(machine: MachineMemory, language: Language): Markup {
  const { totalBytes, rows } = machine;
  const format = formatIn(language);
  const total = printBytes(totalBytes, naturalByteFamily(totalBytes));
  const hasAdvised = rows.some(({ advisedBytes }) => advisedBytes !== undefined);
  const today = html`<h4>${format(messages.today, { total })}</h4>${bar(machine, (row) => row.mayTakeBytes, language)}`;
  const advised = html`<h4>${format(messages.advised)}</h4>${bar(machine, (row) => row.advisedBytes ?? 0, language)}`;
  const limitsTidb = rows.some(({ role, advised }) => role === 'tidb' && advised);
  const note = limitsTidb ? html`<p class="note">${prose(format(messages.tidb))}</p>` : undefined;
  return html`<div class="budget memory-rows">${today}${hasAdvised ? advised : undefined}${note}</div>`;
}

/** Returns a bar with one segment for each row. Both bars have the scale of today's. */
function bar(
  { rows, totalBytes }: MachineMemory,
  bytesOf: (row: MemoryRow) => number,
  language: Language,
): Markup {
  const segments = rows.map((row) => ({
    shade: row.role ? shadeOf[row.role] : ('kept' as const),
    label: row.name,
    bytes: bytesOf(row),
    text: printBytes(bytesOf(row), naturalByteFamily(totalBytes)),
  }));
  return gauge(segments, totalBytes, sum(rows.map((row) => row.mayTakeBytes)), language);
}
