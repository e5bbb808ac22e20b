/** Detects the kind of a dump from its content and from its file name. */
import { JsonCursor } from '../../../base/text/json/cursor';

/** The schedulers that `pd-ctl scheduler describe` knows. Each has a kind of dump. */
export const balancers = ['balance-leader', 'balance-region'] as const;
export type Balancer = (typeof balancers)[number];

export const dumpKinds = [
  'stores',
  'config',
  'members',
  'health',
  'regions',
  'rules',
  'schedulers',
  'paused',
  'evict-leader',
  'grant-leader',
  ...balancers,
] as const;
export type DumpKind = (typeof dumpKinds)[number];

/** The command that produces each kind of dump. */
export const dumpCommands: Readonly<Record<DumpKind, string>> = {
  stores: 'pd-ctl store',
  config: 'pd-ctl config show all',
  members: 'pd-ctl member',
  health: 'pd-ctl health',
  schedulers: 'pd-ctl scheduler show',
  paused: 'pd-ctl scheduler show --status paused',
  'evict-leader': 'pd-ctl scheduler config evict-leader-scheduler',
  'grant-leader': 'pd-ctl scheduler config grant-leader-scheduler',
  'balance-leader': 'pd-ctl scheduler describe balance-leader-scheduler',
  'balance-region': 'pd-ctl scheduler describe balance-region-scheduler',
  regions: 'pd-ctl region',
  rules: 'pd-ctl config placement-rules rule-bundle load --out=',
};

/**
 * The kind that is detected from the content. The value `'one'` stands for pd-ctl's reply about a single store or
 * Region, which is not usable as a dump.
 */
export type DumpContent =
  Exclude<DumpKind, 'schedulers' | 'paused' | 'evict-leader' | 'grant-leader'> | 'one' | undefined;

/** The JSON keys that identify a kind. */
const distinctiveKeys: readonly (readonly [string, DumpContent])[] = [
  ['stores', 'stores'],
  ['regions', 'regions'],
  ['members', 'members'],
  ['replication', 'config'],
  ['schedule', 'config'],
  ['pd-server', 'config'],
  ['max-replicas', 'config'],
  ['max-store-down-time', 'config'],
  ['leader-schedule-limit', 'config'],
  ['rules', 'rules'],
  ['group_id', 'rules'],
  ['status', 'one'],
  ['start_key', 'one'],
];

/**
 * Detects a dump's kind from its first distinctive key. The JSON begins at the offset `from`. A top-level list can
 * only be placement rules or the health of PD's members.
 */
export function dumpKindByContent(text: string, from: number): DumpContent {
  const cursor = new JsonCursor(text, from);
  const jsonType = cursor.kind();
  if (jsonType === 'array') {
    cursor.enter();
    const startsWithObject = cursor.item() && cursor.kind() === 'object';
    if (!startsWithObject) return undefined;
    const content = kindByFirstDistinctiveKey(cursor, [...distinctiveKeys, ['health', 'health']]);
    return content === 'rules' || content === 'health' ? content : undefined;
  }
  if (jsonType !== 'object') return undefined;
  const described = /^\{\s*"name":\s*"([\w-]+)-scheduler",\s*"status"/.exec(
    text.slice(from, from + 200),
  )?.[1];
  return balancers.find((type) => type === described) ?? kindByFirstDistinctiveKey(cursor);
}

/** Reads the object at the cursor until it meets one of `keys`, and returns that key's kind. */
function kindByFirstDistinctiveKey(cursor: JsonCursor, keys = distinctiveKeys): DumpContent {
  cursor.enter();
  for (let key = cursor.key(); key !== undefined; key = cursor.key()) {
    const match = keys.find(([name]) => name === key);
    if (match !== undefined) return match[1];
    cursor.skip();
  }
  return undefined;
}

const fileNamePatterns: readonly (readonly [RegExp, DumpKind])[] = [
  [/^stores?(?:-state-\d)*$/, 'stores'],
  [/^(?:pd-?)?config(?:-show)?(?:-all)?$/, 'config'],
  [/^members?$/, 'members'],
  [/^health$/, 'health'],
  [/^scheduler-show$/, 'schedulers'],
  [/^(?:paused-schedulers|schedulers?-(?:status-)?paused)$/, 'paused'],
  [/^(?:scheduler-config-)?evict-leader(?:-scheduler)?(?:-list)?$/, 'evict-leader'],
  [/^(?:scheduler-config-)?grant-leader(?:-scheduler)?(?:-list)?$/, 'grant-leader'],
  [/^describe-balance-leader$/, 'balance-leader'],
  [/^describe-balance-region$/, 'balance-region'],
  [/^regions?$/, 'regions'],
  [/^(?:config-)?(?:placement-?)?rules?(?:-bundles?)?$/, 'rules'],
];

/** Returns the kind that a file's name suggests, as for `state/store.json`, or undefined if the name is unknown. */
export function kindByName(path: string): DumpKind | undefined {
  const stem = (path.split('/').at(-1) ?? '').replace(/\.json$/i, '').toLowerCase();
  return fileNamePatterns.find(([pattern]) => pattern.test(stem.replaceAll('_', '-')))?.[1];
}

/** Returns the offset at which the JSON begins, after any byte order mark and the banner line of `tiup ctl`. */
export function jsonStart(text: string): number {
  const match = /^[\s\uFEFF]*(?:Starting component [^\n]*\n\s*)?/.exec(text);
  return match?.[0].length ?? 0;
}
