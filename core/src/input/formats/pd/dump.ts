/**
 * Reads and validates one dump. Its kind is detected from the content, and compared with the kind that the file name
 * suggests. A few replies cannot be recognised by content, so their file name alone decides.
 */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import type { Template } from '../../../base/messages/message';
import { firstBadByte } from '../../../base/text/bad-bytes';
import { isBinary } from '../../../base/text/binary';
import { JsonCursor, type JsonFault } from '../../../base/text/json/cursor';
import { parseJson } from '../../../base/text/json/json';
import { parseJsonValue, stringList } from '../../../base/text/json/value';
import { type LongText, wholeText } from '../../../base/text/tree/long-text';
import type { Block, MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import {
  asMap,
  asScalar,
  asSequence,
  find,
  itemsAt,
  mapAt,
  scalarAt,
  textAt,
} from '../../../base/text/tree/walk';
import type { BalancerReport, RunningMember, RunningRegions } from '../../cluster/running';
import { readConfig } from './config';
import { type Balancer, type DumpKind, dumpCommands, dumpKindByContent, jsonStart, kindByName } from './kind';
import { dumpCode, messages } from './messages';
import { readRegions } from './regions';
import { filteredKey, type StoreList, showsOtherStores } from './store-lists';
import { readStores } from './stores';

/** The content of one dump. `rules` is only a parsed tree, which the reader of placement rules interprets. */
export type DumpContents =
  | ({ readonly kind: 'stores' } & StoreList)
  | { readonly kind: 'config'; readonly config: MapNode }
  | { readonly kind: 'members' | 'health'; readonly members: readonly RunningMember[] }
  | { readonly kind: 'regions'; readonly regions: RunningRegions }
  | SchedulerDump
  | { readonly kind: Balancer; readonly report?: BalancerReport }
  | { readonly kind: 'rules-off' }
  | { readonly kind: 'rules'; readonly root: YamlNode };

export interface Dump {
  readonly path: string;
  /** The start of the file, for findings about the whole file. */
  readonly place: Place;
  /** Undefined if the file is not a dump or is broken. */
  readonly contents?: DumpContents;
  /** True if the file is valid JSON that no command of pd-ctl prints. */
  readonly isForeign?: true;
  readonly findings: readonly Finding[];
}

/**
 * Reads a dump and never throws. A dump of Regions may be too long for a string. `text` is then only its beginning,
 * and `fullText` streams all of it.
 */
export function readDump(path: string, text: string, fullText = wholeText(text)): Dump {
  const block: Block = { path, text, start: 0 };
  const from = jsonStart(text);
  const place: Place = { block, from, to: Math.min(from + 1, text.length) };
  const expectedKind = kindByName(path);
  const detectedKind = dumpKindByContent(text, from);
  const dumpWithOnly = (...findings: readonly Finding[]): Dump => ({ path, place, findings });
  // The kind `one` is the reply for a single store or Region, which is not usable.
  if (detectedKind === undefined || detectedKind === 'one') {
    const contents = contentsByName(expectedKind, text.slice(from));
    if (contents !== undefined) return { path, place, contents, findings: [] };
    const problem = unusableFileFinding(block, from, detectedKind, expectedKind ?? partialKindByName(path));
    if (problem === undefined) return dumpWithOnly();
    return {
      ...dumpWithOnly(problem),
      ...(problem.message.template === messages.noDump && { isForeign: true }),
    };
  }
  const bad = firstBadByte(text);
  if (bad !== undefined) {
    const at = { block, from: bad.offset, to: bad.offset + 1 };
    return dumpWithOnly(
      newFinding(dumpCode.broken, 'error', at, messages.inLine, {
        args: { line: bad.line, problem: bad.problem },
      }),
    );
  }
  const { contents, fault, findings } = parseDump(detectedKind, block, from, fullText);
  if (fault !== undefined) return dumpWithOnly(syntaxFinding(block, fault, detectedKind));
  // Some replies are validly empty, such as those of PD's `regions/check/miss-peer` and `regions/count`. So an empty
  // list of Regions is reported only if the file is named like a dump.
  if (detectedKind === 'regions' && contents === undefined && expectedKind === undefined)
    return dumpWithOnly();
  if (contents === undefined && findings.length === 0 && expectedKind !== undefined)
    return dumpWithOnly(newFinding(dumpCode.empty, 'warning', place, messages.emptyList));
  const mismatchFindings =
    expectedKind === undefined || expectedKind === detectedKind
      ? []
      : [
          newFinding(dumpCode.wrongFile, 'warning', place, messages.otherDump, {
            args: { wanted: dumpCommands[expectedKind], command: dumpCommands[detectedKind] },
          }),
        ];
  return {
    path,
    place,
    ...(contents === undefined ? {} : { contents }),
    findings: [...mismatchFindings, ...findings],
  };
}

/**
 * Returns the finding that says what a usable dump leaves unknown: the state of a node, or the output that its name
 * promises. `hasDumpOf` says whether another file has that output.
 */
export function gapOf({ path, findings }: Dump, hasDumpOf: (kind: DumpKind) => boolean): Finding | undefined {
  const expectedKind = kindByName(path);
  return findings.find(({ message: { template } }) =>
    template === messages.otherDump
      ? expectedKind !== undefined && !hasDumpOf(expectedKind)
      : template === messages.unknownState || template === messages.missingField,
  );
}

/** Returns `config` for the two file names that hold only a part of PD's settings. */
function partialKindByName(path: string): DumpKind | undefined {
  return /(?:^|\/)(?:replication|schedule)\.json$/i.test(path) ? 'config' : undefined;
}

/**
 * Reads the replies that can be recognised only by file name: those about schedulers, and "placement rules are
 * disabled".
 */
function contentsByName(expectedKind: DumpKind | undefined, text: string): DumpContents | undefined {
  if (
    expectedKind === 'schedulers' ||
    expectedKind === 'paused' ||
    expectedKind === 'evict-leader' ||
    expectedKind === 'grant-leader'
  )
    return readSchedulerDump(expectedKind, text);
  // An old PD, or one with `enable-diagnostic` off, answers with an error. That must not stop an answer.
  if (expectedKind === 'balance-leader' || expectedKind === 'balance-region') return { kind: expectedKind };
  return expectedKind === 'rules' && /^.*placement rules feature is disabled/.test(text)
    ? { kind: 'rules-off' }
    : undefined;
}

/**
 * Returns the finding for an unusable file. If neither its content nor its name identifies a kind of dump, the file may
 * be unrelated and gets no finding.
 */
function unusableFileFinding(
  block: Block,
  from: number,
  detectedKind: 'one' | undefined,
  expectedKind: DumpKind | undefined,
): Finding | undefined {
  const { text } = block;
  const command = dumpCommands[expectedKind ?? 'stores'];
  const place = { block, from, to: Math.min(from + 1, text.length) };
  if (detectedKind === 'one')
    return newFinding(dumpCode.wrongFile, 'error', place, messages.singleItemReply, { args: { command } });
  if (expectedKind === undefined) return undefined;
  const body = text.slice(from).trimStart();
  if (body === '') {
    return newFinding(dumpCode.empty, 'error', { block, from: 0, to: 0 }, messages.emptyFile, {
      args: { command },
    });
  }
  if (isBinary(text))
    return newFinding(dumpCode.broken, 'error', { block, from: 0, to: 0 }, messages.binary, {
      args: { command },
    });
  // Report text that is not JSON. The second pattern catches PD's errors that begin like a JSON list, such as `[500]
  // "…"` and `[PD:apiutil:…]`.
  if (!/^[[{]/.test(body) || /^\[(?:\d{3}\] |PD:)/.test(body)) {
    const line = body.split('\n', 1)[0] ?? '';
    const args = { text: line.slice(0, 160).trim(), command };
    return newFinding(dumpCode.broken, 'error', { block, from, to: from + line.length }, replyMessage(line), {
      args,
    });
  }
  const fault = syntaxFaultOf(text, from);
  if (fault !== undefined) return syntaxFinding(block, fault, expectedKind);
  const isEmpty = /^(?:\[\s*\]|\{\s*\})\s*$/.test(body);
  return isEmpty
    ? newFinding(dumpCode.empty, 'warning', place, messages.emptyList)
    : newFinding(dumpCode.wrongFile, 'error', place, messages.noDump, { args: { command } });
}

/**
 * Returns the message for an error reply. "Not bootstrapped" and "no leader" have their own advice, because taking the
 * dump again does not help.
 */
function replyMessage(line: string): Template {
  if (line.includes('ErrNotBootstrapped')) return messages.notBootstrapped;
  return /ErrRedirectNoLeader|no leader/.test(line) ? messages.noLeader : messages.errorReply;
}

/** Returns the first JSON syntax error in a text, if any. */
function syntaxFaultOf(text: string, from: number): JsonFault | undefined {
  const cursor = new JsonCursor(text, from);
  cursor.skip();
  // Text after the JSON value is an error too.
  if (!cursor.atEnd()) cursor.refuse();
  return cursor.fault;
}

/** Returns the finding for a JSON syntax error: the text is cut off, or has a stray character. */
function syntaxFinding(block: Block, { kind, from, to }: JsonFault, detectedKind: DumpKind): Finding {
  const template = kind === 'cut' ? messages.cutOff : messages.invalidJson;
  // For an error at the end of the text, underline the last character.
  const at = { block, from: Math.max(0, Math.min(from, to - 1)), to };
  return newFinding(dumpCode.broken, 'error', at, template, {
    args: { command: dumpCommands[detectedKind] },
  });
}

/** The result of parsing a dump. `fault` is its JSON syntax error, if any. */
interface ParsedDump {
  readonly contents?: DumpContents;
  readonly fault: JsonFault | undefined;
  readonly findings: readonly Finding[];
}

function parseDump(
  kind: Exclude<DumpKind, SchedulerDump['kind']>,
  block: Block,
  from: number,
  fullText: LongText,
): ParsedDump {
  if (kind === 'regions') {
    const { regions, fault, findings } = readRegions(block, from, fullText);
    return { ...(regions === undefined ? {} : { contents: { kind, regions } }), fault, findings };
  }
  const fault = syntaxFaultOf(block.text, from);
  // The text before the JSON is replaced with spaces, so that positions match the file.
  const paddedBlock = { ...block, text: ' '.repeat(from) + block.text.slice(from) };
  const root = fault === undefined ? parseJson(paddedBlock).documents[0]?.root : undefined;
  const map = asMap(root);
  if (root === undefined) return { fault, findings: [] };
  if (kind === 'rules') return { contents: { kind, root }, fault, findings: [] };
  if (kind === 'members' || kind === 'health') {
    const members = readMembers(root);
    const findings = members
      .filter(({ isHealthy }) => kind === 'health' && isHealthy === undefined)
      .map(({ at, address }) =>
        newFinding(dumpCode.value, 'warning', at, messages.unknownState, {
          args: { key: 'health', address, command: dumpCommands.health },
        }),
      );
    if (members.length > 0) return { contents: { kind, members }, fault, findings };
    const at = find(map, 'members')?.key ?? root;
    return { fault, findings: [newFinding(dumpCode.empty, 'warning', at, messages.emptyList)] };
  }
  if (map === undefined) return { fault, findings: [] };
  switch (kind) {
    case 'stores': {
      const { stores, findings } = readStores(map);
      const isFiltered =
        textAt(map, filteredKey) === 'true' ||
        Number(textAt(map, 'count')) > (asSequence(find(map, 'stores')?.value)?.items.length ?? 0) ||
        showsOtherStores(stores);
      const contents: DumpContents = { kind, stores, isFiltered };
      return { ...(stores.length === 0 ? {} : { contents }), fault, findings };
    }
    case 'config':
      return { contents: { kind, config: readConfig(map) }, fault, findings: [] };
    case 'balance-leader':
    case 'balance-region': {
      const [status = '', summary = ''] = [textAt(map, 'status'), textAt(map, 'summary')];
      const report = { status, summary, isAtLimit: summary.endsWith('reach limit') };
      return { contents: { kind, report }, fault, findings: [] };
    }
  }
}

/** Reads the PD members from the output of `pd-ctl member` or `pd-ctl health`. */
function readMembers(root: YamlNode): RunningMember[] {
  const items = asSequence(find(asMap(root), 'members')?.value ?? root)?.items ?? [];
  const leader = textAt(mapAt(asMap(root), 'leader'), 'name');
  return items.map(asMap).flatMap((map) => {
    const name = scalarAt(map, 'name');
    const url = asScalar(itemsAt(map, 'client_urls')[0]);
    if (name === undefined || url === undefined) return [];
    return present<RunningMember>({
      name: name.text,
      address: url.text.replace(/^\w+:\/\//, '').replace(/\/.*$/, ''),
      at: name,
      isHealthy: booleanOf(textAt(map, 'health')),
      isLeader: name.text === leader || undefined,
      priority: Number(textAt(map, 'leader_priority')) || undefined,
    });
  });
}

type SchedulerDump =
  | { readonly kind: 'schedulers' | 'paused'; readonly names: readonly string[] }
  | { readonly kind: 'evict-leader' | 'grant-leader'; readonly storeIds: readonly number[] };

/** Reads the reply to a scheduler command. Returns undefined if the text is not of this kind. */
function readSchedulerDump(kind: SchedulerDump['kind'], text: string): SchedulerDump | undefined {
  const value = parseJsonValue(text);
  if (kind === 'schedulers' || kind === 'paused') {
    if (value === null) return { kind, names: [] };
    const names = stringList(value);
    return names && { kind, names };
  }
  // PD answers 404 for a scheduler that does not run, so no store is affected by it.
  if (/^\[?404\b/.test(text)) return { kind, storeIds: [] };
  if (typeof value !== 'object' || value === null || !('store-id-ranges' in value)) return undefined;
  return { kind, storeIds: Object.keys(value['store-id-ranges'] ?? {}).map(Number) };
}
