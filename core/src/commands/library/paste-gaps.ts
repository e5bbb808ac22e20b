/** Words what `why` cannot learn from pasted output. */

import { type Message, message, tr } from '../../base/messages/message';
import { kindByName } from '../../input/formats/pd/kind';
import type { InputFile } from '../../workspace/files';
import type { PastedOutput } from './beside-topology';

const messages = {
  columns: tr(
    'The table in {path} lacks {columns}, so the stores cannot be fully compared. Select all columns.',
  ),
  single: tr('{path} does not list all stores, so they cannot be compared. `pd-ctl store` lists them.'),
  outranked: tr('The single store in {path} is left out, because there is a list of all stores.'),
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

/** Returns the warnings about outputs that are read beside a topology. `files` are all files of the run. */
export function gapsBesideTopology(outputs: readonly PastedOutput[], files: readonly InputFile[]): Message[] {
  const hasList =
    files.some(({ path, state }) => state && kindByName(path) === 'stores') ||
    outputs.some(({ parts }) => parts.some(({ dumps }) => dumps?.some(({ kind }) => kind === 'stores')));
  const gaps = outputs.flatMap(({ file: { path }, parts }) =>
    parts.flatMap(({ singleStore, warnings = [] }) =>
      singleStore === undefined
        ? warnings
        : message(hasList ? messages.outranked : messages.single, { path }),
    ),
  );
  return [...gaps, ...columnGaps(outputs)];
}
