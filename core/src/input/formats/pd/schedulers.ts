/** Dumps about schedulers. Only the file name tells them apart: PD does not name the scheduler in its reply. */

export type SchedulerDump =
  | { readonly kind: 'paused'; readonly names: readonly string[] }
  | { readonly kind: 'evict-leader' | 'grant-leader'; readonly storeIds: readonly number[] };

/** Returns undefined if the text is not such a dump. */
export function readSchedulerDump(kind: SchedulerDump['kind'], text: string): SchedulerDump | undefined {
  const value = parsed(text);
  if (kind === 'paused') {
    if (value === null) return { kind, names: [] };
    const isList = Array.isArray(value) && value.every((name) => typeof name === 'string');
    return isList ? { kind, names: value } : undefined;
  }
  // PD answers 404 for a scheduler that does not run.
  if (/^\[?404\b/.test(text)) return { kind, storeIds: [] };
  if (typeof value !== 'object' || value === null || !('store-id-ranges' in value)) return undefined;
  return { kind, storeIds: Object.keys(value['store-id-ranges'] ?? {}).map(Number) };
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
