/** Reads and validates one file of a folder of dumps. */

import { present } from '../../../base/collections/present';
import type { Finding } from '../../../base/findings/finding';
import { newFinding } from '../../../base/findings/finding';
import type { Template } from '../../../base/messages/message';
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
import type { RunningMember, RunningRegions, RunningStore } from '../../cluster/running';
import { readConfig } from './config';
import { contentOf, type DumpKind, dumpCommands, jsonStart, kindByName } from './kind';
import { dumpCode, messages } from './messages';
import { readRegions } from './regions';
import { readStores } from './stores';

/** The content of one dump. `rules` is only a parsed tree, which the reader of placement rules interprets. */
export type DumpContents =
  | { readonly kind: 'stores'; readonly stores: readonly RunningStore[] }
  | { readonly kind: 'config'; readonly config: MapNode }
  | { readonly kind: 'members' | 'health'; readonly members: readonly RunningMember[] }
  | { readonly kind: 'regions'; readonly regions: RunningRegions }
  | SchedulerDump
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
 * Reads a dump and never throws. The content decides its kind, and the name only says which kind was expected. A dump
 * of Regions may be too long for a string. `text` is then only the beginning of `whole`.
 */
export function readDump(path: string, text: string, whole = wholeText(text)): Dump {
  const block: Block = { path, text, start: 0 };
  const from = jsonStart(text);
  const place: Place = { block, from, to: Math.min(from + 1, text.length) };
  const wanted = kindByName(path);
  const content = contentOf(text, from);
  const tells = (...findings: readonly Finding[]): Dump => ({ path, place, findings });
  if (content === undefined || content === 'one') {
    const contents = contentsByName(wanted, text.slice(from));
    if (contents !== undefined) return { path, place, contents, findings: [] };
    const problem = refusal(block, from, content, wanted ?? partByName(path));
    if (problem === undefined) return tells();
    return { ...tells(problem), ...(problem.message.template === messages.noDump && { isForeign: true }) };
  }
  const { contents, fault, findings } = contentsOf(content, block, from, whole);
  if (fault !== undefined) return tells(broken(block, fault, content));
  // An empty `regions/check/miss-peer` is not an error, and `regions/count` never has a list.
  if (content === 'regions' && contents === undefined && wanted === undefined) return tells();
  if (contents === undefined && findings.length === 0 && wanted !== undefined)
    return tells(newFinding(dumpCode.empty, 'warning', place, messages.emptyList));
  const surprise =
    wanted === undefined || wanted === content
      ? []
      : [
          newFinding(dumpCode.wrongFile, 'warning', place, messages.otherDump, {
            args: { wanted: dumpCommands[wanted], command: dumpCommands[content] },
          }),
        ];
  return {
    path,
    place,
    ...(contents === undefined ? {} : { contents }),
    findings: [...surprise, ...findings],
  };
}

/** Recognizes the two files that hold only a part of PD's settings. The full dump of the settings overrides them. */
function partByName(path: string): DumpKind | undefined {
  return /(?:^|\/)(?:replication|schedule)\.json$/i.test(path) ? 'config' : undefined;
}

/** Reads the replies that can be interpreted only with the file's name, because the name identifies the command. */
function contentsByName(wanted: DumpKind | undefined, text: string): DumpContents | undefined {
  if (wanted === 'paused' || wanted === 'evict-leader' || wanted === 'grant-leader')
    return readSchedulerDump(wanted, text);
  return wanted === 'rules' && /^.*placement rules feature is disabled/.test(text)
    ? { kind: 'rules-off' }
    : undefined;
}

/** Returns the finding for an unusable file. A file with an unknown name may be unrelated, so it gets no finding. */
function refusal(
  block: Block,
  from: number,
  content: 'one' | undefined,
  wanted: DumpKind | undefined,
): Finding | undefined {
  const { text } = block;
  const command = dumpCommands[wanted ?? 'stores'];
  const at = { block, from, to: Math.min(from + 1, text.length) };
  if (content === 'one')
    return newFinding(dumpCode.wrongFile, 'error', at, messages.oneOnly, { args: { command } });
  if (wanted === undefined) return undefined;
  const first = text.slice(from).trimStart();
  if (first === '') {
    return newFinding(dumpCode.empty, 'error', { block, from: 0, to: 0 }, messages.emptyFile, {
      args: { command },
    });
  }
  if (isBinary(text))
    return newFinding(dumpCode.broken, 'error', { block, from: 0, to: 0 }, messages.binary, {
      args: { command },
    });
  // PD's error replies begin like a JSON list: `[500] "…"`, `[PD:apiutil:…]`.
  if (!/^[[{]/.test(first) || /^\[(?:\d{3}\] |PD:)/.test(first)) {
    const line = first.split('\n', 1)[0] ?? '';
    const args = { text: line.slice(0, 160).trim(), command };
    return newFinding(dumpCode.broken, 'error', { block, from, to: from + line.length }, replyMessage(line), {
      args,
    });
  }
  const fault = faultOf(text, from);
  if (fault !== undefined) return broken(block, fault, wanted);
  const isEmpty = /^(?:\[\s*\]|\{\s*\})\s*$/.test(first);
  return isEmpty
    ? newFinding(dumpCode.empty, 'warning', at, messages.emptyList)
    : newFinding(dumpCode.wrongFile, 'error', at, messages.noDump, { args: { command } });
}

/** Returns the message for an error reply. Two errors have their own advice, because repeating the dump does not help. */
function replyMessage(line: string): Template {
  if (line.includes('ErrNotBootstrapped')) return messages.notBootstrapped;
  return /ErrRedirectNoLeader|no leader/.test(line) ? messages.noLeader : messages.answer;
}

/** Returns the first JSON syntax error in a text, if any. */
function faultOf(text: string, from: number): JsonFault | undefined {
  const cursor = new JsonCursor(text, from);
  cursor.skip();
  if (!cursor.atEnd()) cursor.refuse();
  return cursor.fault;
}

function broken(block: Block, { kind, from, to }: JsonFault, content: DumpKind): Finding {
  const template = kind === 'cut' ? messages.cut : messages.stray;
  // For an error at the end of the text, underline the last character.
  const at = { block, from: Math.max(0, Math.min(from, to - 1)), to };
  return newFinding(dumpCode.broken, 'error', at, template, { args: { command: dumpCommands[content] } });
}

interface Contents {
  readonly contents?: DumpContents;
  readonly fault: JsonFault | undefined;
  readonly findings: readonly Finding[];
}

function contentsOf(
  kind: Exclude<DumpKind, SchedulerDump['kind']>,
  block: Block,
  from: number,
  whole: LongText,
): Contents {
  if (kind === 'regions') {
    const { regions, fault, findings } = readRegions(block, from, whole);
    return { ...(regions === undefined ? {} : { contents: { kind, regions } }), fault, findings };
  }
  const fault = faultOf(block.text, from);
  // The text before the JSON is replaced with spaces, so that positions match the file.
  const blank = { ...block, text: ' '.repeat(from) + block.text.slice(from) };
  const root = fault === undefined ? parseJson(blank).documents[0]?.root : undefined;
  const map = asMap(root);
  if (root === undefined) return { fault, findings: [] };
  if (kind === 'rules') return { contents: { kind, root }, fault, findings: [] };
  if (kind === 'members' || kind === 'health') {
    const members = readMembers(root);
    if (members.length > 0) return { contents: { kind, members }, fault, findings: [] };
    const at = find(map, 'members')?.key ?? root;
    return { fault, findings: [newFinding(dumpCode.empty, 'warning', at, messages.emptyList)] };
  }
  if (map === undefined) return { fault, findings: [] };
  switch (kind) {
    case 'stores': {
      const { stores, findings } = readStores(map);
      return { ...(stores.length === 0 ? {} : { contents: { kind, stores } }), fault, findings };
    }
    case 'config':
      return { contents: { kind, config: readConfig(map) }, fault, findings: [] };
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
    });
  });
}

type SchedulerDump =
  | { readonly kind: 'paused'; readonly names: readonly string[] }
  | { readonly kind: 'evict-leader' | 'grant-leader'; readonly storeIds: readonly number[] };

/** Reads the reply to a scheduler command. Returns undefined if the text is not of this kind. */
function readSchedulerDump(kind: SchedulerDump['kind'], text: string): SchedulerDump | undefined {
  const value = parseJsonValue(text);
  if (kind === 'paused') {
    if (value === null) return { kind, names: [] };
    const names = stringList(value);
    return names && { kind, names };
  }
  // PD answers 404 for a scheduler that does not run.
  if (/^\[?404\b/.test(text)) return { kind, storeIds: [] };
  if (typeof value !== 'object' || value === null || !('store-id-ranges' in value)) return undefined;
  return { kind, storeIds: Object.keys(value['store-id-ranges'] ?? {}).map(Number) };
}
