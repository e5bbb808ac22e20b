/** Words what an answer cannot learn from pasted output. */

import { type Message, message, tr } from '../../base/messages/message';
import type { PastedOutput } from './beside-topology';

const messages = {
  columns: tr(
    'The table in {path} lacks {columns}, so the stores cannot be fully compared. Select all columns.',
  ),
};

/** Returns a warning for each table of stores that lacks a figure. */
export function columnGaps(outputs: readonly PastedOutput[]): Message[] {
  return outputs.flatMap(({ file: { path }, parts }) =>
    parts.flatMap(({ lackingColumns = [] }) =>
      lackingColumns.length === 0
        ? []
        : message(messages.columns, { path, columns: lackingColumns.join(', ') }),
    ),
  );
}

/** Returns the warnings about outputs that are read beside a topology. */
export function gapsBesideTopology(outputs: readonly PastedOutput[]): Message[] {
  const gaps = outputs.flatMap(({ parts }) =>
    parts.flatMap(({ warnings = [], gap }) => warnings.filter((one) => one !== gap)),
  );
  return [...gaps, ...columnGaps(outputs)];
}
