/** Sets `asOf` where an import has measured an amount of data. */

import { type Message, message, tr } from '../../base/messages/message';
import { parseFile } from '../../base/text/parse';
import { type Day, dayAt } from '../../base/units/day';
import { printDay } from '../../base/units/print-day';
import { measuredOnDay } from '../../edits/measured-on-day';
import { type PlanEntry, withPlanEntries } from '../../input/formats/plan/entries';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import { readPlan } from '../../input/formats/plan/read';
import { writtenAt } from '../plan/field';
import type { MergedImport } from './merge';
import { logicalBytes } from './table-sizes';

export interface PlanUpdate {
  readonly text: string;
  /** The changed keys. `before` is absent if the key is new. */
  readonly changes: readonly { readonly key: string; readonly before?: string; readonly after: string }[];
  readonly warnings: readonly Message[];
  /** The keys that the user wrote, and that stand in the way of a measured amount or growth. */
  readonly ownKeys?: readonly string[];
}

const passedEvent = tr(
  'The event “{name}” began on {day}, so it now counts as a part of the figures. If it has not happened yet, move its date.',
);

export const amountKeys = [...sizeKeys, 'observed.storeUsed'];

/** Returns the day of a first import's amount of data, or undefined if it has none. */
export function importedDay({ measured, dumps, tables }: MergedImport, today: Day): Day | undefined {
  if (measured.some(({ key }) => amountKeys.includes(key))) return today;
  const stores = dumps.find(({ kind }) => kind === 'stores')?.text;
  if (typeof stores !== 'string') return tables.some((table) => logicalBytes(table)?.mid) ? today : undefined;
  // Saved output may be old. A later day would let an estimate from the tables outrank it.
  const heartbeats = [...stores.matchAll(/"last_heartbeat_ts":\s*"([^"]+)"/g)];
  const latestMs = Math.max(0, ...heartbeats.map(([, time = '']) => Date.parse(time) || 0));
  return latestMs > 0 && dayAt(latestMs) < today ? dayAt(latestMs) : today;
}

/** Returns the keys of the figures whose values differ in two texts of a plan. */
export function changedFigures(path: string, before: string, after: string): PlanUpdate['changes'] {
  const [old, updated] = [planOf(path, before), planOf(path, after)];
  return [...amountKeys, 'workload.qps', 'observed.qps'].flatMap((key) =>
    writtenAt(old, key) === writtenAt(updated, key) ? [] : { key, after: writtenAt(updated, key) },
  );
}

/**
 * Moves `asOf` to `today` if the update has written an amount of data, and names each event that it passes. A new dump
 * alone does not move it, because a dump has its own day, and the plan's amount is then still the old one.
 */
export function withMeasurementDay(path: string, update: PlanUpdate, today: Day): PlanUpdate | Message {
  if (!update.changes.some(({ key }) => amountKeys.includes(key))) return update;
  const plan = planOf(path, update.text);
  const written = update.changes.map(({ key, after }): PlanEntry => ({ path: key.split('.'), yaml: after }));
  const entries = measuredOnDay({ plan }, today, written);
  const text = withPlanEntries(path, update.text, entries);
  if (!text.ok) return text.problem;
  const changes = entries.map(({ path: steps, yaml: after }) => {
    const before = writtenAt(plan, steps.join('.'));
    return { key: steps.join('.'), ...(before && { before }), after };
  });
  const passed = (plan.workload.events ?? [])
    .filter(({ from }) => (plan.asOf?.value ?? from) <= from && from < today)
    .map(({ name, from }) => message(passedEvent, { name: name ?? from, day: printDay(from) }));
  return {
    ...update,
    text: text.result,
    changes: [...changes, ...update.changes],
    warnings: [...update.warnings, ...passed],
  };
}

export function planOf(path: string, text: string) {
  return readPlan(parseFile(path, text)).plan;
}
