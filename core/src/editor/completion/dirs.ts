/**
 * Offers directories for the instance that is being typed. They follow the pattern of the section's other instances
 * and are free on the machine.
 */

import { withPort } from '../../input/formats/tiup/dirs';
import { textOf } from '../../input/formats/tiup/effective';
import type { ServerSection } from '../../input/schemas/tiup/field';
import { type CursorContext, othersOnHost, valuesAtCursor } from '../context/context';
import { formatMessage } from '../context/messages';
import { fieldValuesInSection, instanceCountsBy } from './field-usage';
import { type CompletionOffer, stringOffer } from './offer';
import { defaultMainPort } from './ports';

const dirFields = ['deploy_dir', 'data_dir', 'log_dir'];

export function isDirField(name: string): boolean {
  return dirFields.includes(name);
}

/** Returns the effective directories of the other instances on a machine. Comma-separated lists are split. */
function takenDirs(context: CursorContext, host: string): ReadonlySet<string> {
  const dirs = othersOnHost(context, host).flatMap(({ values }) =>
    dirFields.flatMap((name) => textOf(values, name).split(',')),
  );
  return new Set(dirs.map((dir) => dir.trim()));
}

/**
 * Returns free directories for an instance at `host` and `port`, the commonest first. Each is another instance's
 * value of `field`, with that instance's port replaced by `port`.
 */
export function freeDirsFor(
  context: CursorContext,
  server: ServerSection,
  field: string,
  host: string,
  port: number,
): string[] {
  const taken = takenDirs(context, host);
  const countByDir = instanceCountsBy(fieldValuesInSection(context, server, field), (value) =>
    withPort(value.text, value.port, port),
  );
  // A relative directory is inside the instance's own directory, so it cannot clash.
  const isFree = (dir: string) =>
    !dir.startsWith('/') || dir.split(',').every((one) => !taken.has(one.trim()));
  return [...countByDir]
    .filter(([dir]) => isFree(dir))
    .sort((one, other) => other[1] - one[1])
    .map(([dir]) => dir);
}

/** Returns the main port of the instance at the cursor. */
function mainPortAtCursor(context: CursorContext, server: ServerSection): number {
  const writtenPort = Number(valuesAtCursor(context).get(server.mainPort));
  return writtenPort > 0 ? writtenPort : defaultMainPort(server);
}

export function dirOffers(context: CursorContext, server: ServerSection, field: string): CompletionOffer[] {
  const host = valuesAtCursor(context).get('host') ?? '';
  const dirs = freeDirsFor(context, server, field, host, mainPortAtCursor(context, server));
  return dirs.slice(0, 8).map((dir) => stringOffer(dir, formatMessage('asNeighbours', context.language)));
}
