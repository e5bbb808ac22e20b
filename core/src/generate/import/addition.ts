/**
 * Adds new command output to the files of an earlier import, and keeps what the user has written in them. An
 * `Inventory` holds the facts from one source. A YAML file is updated by a three-way merge of:
 * - the user's text,
 * - the text that is generated from the earlier facts alone,
 * - the text that is generated from the earlier facts and the new output.
 */

import { type Message, message, render, type Template, tr } from '../../base/messages/message';
import { lineBreakOf } from '../../base/text/edit/edit';
import { type MergeRules, mergeThreeWay } from '../../base/text/edit/three-way';
import { parseFile } from '../../base/text/parse';
import { textAt } from '../../base/text/tree/walk';
import { isDownState, stateOfWord } from '../../input/cluster/shown';
import { findPath } from '../../input/formats/keys';
import { instanceFinder } from '../../input/formats/pd/match';
import { sizeKinds } from '../../input/formats/plan/other-sizes';
import type { Inventory } from '../../input/import/inventory';
import { readPasted } from '../../input/import/read';
import { splitRows } from '../../input/import/rows/excerpts';
import { serverSections } from '../../input/schemas/tiup/topology';
import type { InputFile } from '../../workspace/files';
import { planPath } from '../../workspace/plans';
import { type EarlierFacts, type EarlierImport, readEarlier } from './earlier';
import { dumpPath, fromDump } from './from-dumps';
import { type ImportAnswer, type Imported, type ImportOptions, importFiles } from './import';
import { changedFigures, withMeasurementDay } from './measurement-day';
import { withoutOutdatedNotes, withRenewedDirectives } from './renewed-comments';
import { saysQpsWasRaised, updatePlan } from './update';

const messages = {
  notImported: tr(
    '{path} was not written by an import, so nothing is added to it. Import into another folder.',
  ),
  otherCluster: tr(
    'The output names none of the nodes in {path}, so it is of another cluster. Import it into another folder.',
  ),
  notYaml: tr(
    'Nothing can be added to {path}, because it is not valid YAML. Fix its errors and import again.',
  ),
  olderDump: tr(
    'The output shows {nodes} as up, but the older {path} does not, and the worse state counts. Import the output of `pd-ctl {command}` again, or delete that file.',
  ),
  kept: tr('{path}:{line} keeps its value. The output has {key}: {value}.'),
  keptMore: tr('{path} keeps {count} more values that differ from the output.'),
};

/** The maximum number of warnings per file about values that differ from the output. */
const maxKeptWarnings = 5;
/** Matches the comment that an import writes at the top of its files, in English or Chinese. */
const importHeading = /^# (?:Imported by Regionwise|由 Regionwise 导入)/m;

/**
 * The result of an addition. `isUnrelated` means that the output does not belong to the earlier files, and may be
 * imported alone.
 */
export type AddedImport = ImportAnswer & { readonly isUnrelated?: true };

/**
 * Returns the files that change when `files` are added to an earlier import. New nodes, labels, settings and tables
 * are added, and a dump replaces the older dump of its kind. A value that the user has changed stays, with a warning.
 * No node is removed. The result describes the whole cluster, and what is still missing.
 */
export function addToImport(
  folder: EarlierImport,
  givenFiles: readonly InputFile[],
  options: Pick<ImportOptions, 'language' | 'today'>,
): AddedImport {
  const files = givenFiles.map(splitRows);
  const textOf = (path: string) => folder.files.find((file) => file.path === path)?.text;
  const earlier = readEarlier(folder);
  const newInventories = files.flatMap(({ text }) => {
    const read = readPasted(text);
    return read?.ok ? read.result : [];
  });
  const unrelated = (template: Template) =>
    ({ ok: false, isUnrelated: true, problem: message(template, { path: folder.topology }) }) as const;
  // An imported file is recognised by its heading. If the user has deleted the heading, another generated comment is
  // enough: the list of facts that the import could not see, parsed into `shown.unseen`.
  const hasImportHeading = importHeading.test(
    textOf(folder.topology) ?? textOf(planPath(folder.topology)) ?? '',
  );
  if (!hasImportHeading && !earlier.cluster?.shown?.unseen.size) return unrelated(messages.notImported);
  // A syntax error may hide the nodes by which the cluster is recognised.
  if (parseFile(folder.topology, textOf(folder.topology) ?? '').problems.length > 0)
    return { ok: false, problem: message(messages.notYaml, { path: folder.topology }) };
  if (isOtherCluster(earlier, newInventories)) return unrelated(messages.otherCluster);

  const after = importFiles(files, { ...options, earlier: factsStillValid(earlier, newInventories) });
  if (!after.ok) return after;
  // Runs an import on facts read from existing files, without the new output.
  const reimport = ({ nodes, dumps }: EarlierFacts, otherFacts: Inventory = {}) => {
    const answer = importFiles([], { ...options, earlier: [otherFacts, nodes, { dumps }] });
    return answer.ok ? answer.result : undefined;
  };
  const before = reimport(earlier);
  const unsampled = after.result.result.tables.some(({ sample }) => sample)
    ? importFiles(
        files.filter(({ text }) => text !== '').map((file) => ({ ...file, excerpts: [] })),
        options,
      )
    : undefined;
  const newDumps = newInventories.flatMap(({ dumps = [] }) => dumps.map(({ kind }) => dumpPath(kind)));
  const warnings = olderDumpWarnings(earlier, newInventories, newDumps);
  const { load } = after.result.result;
  // The mean since a server's start must not replace what was measured at a peak.
  const replacesLoad = load !== undefined && !(load.sinceStart && earlier.plan?.workload.qps);
  const written: (InputFile & { readonly name: string })[] = [];
  // Combine each generated file with the user's version. A dump (`state/`) is replaced if the output has a new dump of
  // its kind, an SQL file gains the new statements, and a YAML file is merged.
  for (const { path: name } of after.result.files) {
    const path = pathInFolder(name, folder);
    const [edited, generated] = [textOf(path), textIn(after.result, name)];
    // The user's mix of statements has its own share of reads, and a second one would be an error.
    const hasMix = name === 'topology.plan.yaml' && earlier.plan?.workload.statements !== undefined;
    const text = hasMix ? generated.replace(/^ {2}reads: .*\n/m, '') : generated;
    if (name.startsWith('state/') && !newDumps.includes(name)) continue;
    if (edited === undefined || name.startsWith('state/')) written.push({ name, path, text });
    else if (name.endsWith('.sql')) written.push({ name, path, text: withNewStatements(edited, text) });
    else {
      const current = unsampled?.ok ? withoutEstimates(edited, textIn(unsampled.result, name), text) : edited;
      const renewed =
        replacesLoad && name === 'topology.plan.yaml' ? withNewLoad(path, current, text, warnings) : current;
      const merged = mergeDocuments(path, renewed, textIn(before, name), text, warnings);
      if (typeof merged !== 'string') return { ok: false, problem: merged };
      if (name === 'topology.yaml') {
        written.push({ name, path, text: withRenewedDirectives(text, merged) });
        continue;
      }
      const update = { text: merged, changes: changedFigures(path, edited, merged), warnings: [] };
      const dated = options.today ? withMeasurementDay(path, update, options.today) : update;
      if ('template' in dated) return { ok: false, problem: dated };
      warnings.push(...dated.warnings);
      written.push({ name, path, text: dated.text });
    }
  }

  // Run two more imports with all facts: one from the old files and one from the merged files. Comparing them shows
  // which generated comments are outdated. The second also shows what is still missing.
  const mergedImport = readEarlier({
    ...folder,
    files: [...written, ...folder.files.filter(({ path }) => written.every((one) => one.path !== path))],
  });
  const [completeBefore, completeAfter = after.result] = [
    reimport(earlier, earlier.otherFacts),
    reimport(mergedImport, {
      ...mergedImport.otherFacts,
      statuses: newInventories.flatMap(({ statuses = [] }) => statuses),
    }),
  ];
  const changedFiles = written
    .map(({ name, path, text }) => ({
      path,
      text: name.endsWith('.yaml')
        ? withoutOutdatedNotes(text, textIn(completeBefore, name), textIn(completeAfter, name))
        : text,
    }))
    .filter(({ path, text }) => text !== textOf(path));
  const { result } = after.result;
  const allWarnings = [...result.warnings, ...warnings.map((one) => render(one, options.language))];
  // Placement policies are not read back from the files, so only the new output can show that one is missing.
  const missingPolicies = result.missing.filter(({ command }) => /PLACEMENT POLICY/.test(command));
  return {
    ok: true,
    result: {
      files: changedFiles,
      historyFiles: after.result.historyFiles,
      result: {
        ...result,
        outcome: {
          ...completeAfter.result.outcome,
          status: allWarnings.length > 0 || load?.sinceStart ? 'warning' : 'ok',
        },
        files: changedFiles.map(({ path }) => path),
        missing: [...missingPolicies, ...completeAfter.result.missing],
        warnings: allWarnings,
      },
    },
  };
}

/** Replaces the values of an earlier measurement. The merge that follows reports errors, and the values that stay. */
function withNewLoad(path: string, edited: string, imported: string, warnings: Message[]): string {
  const update = updatePlan(path, edited, imported);
  if ('template' in update) return edited;
  warnings.push(...update.warnings.filter(saysQpsWasRaised));
  return update.text;
}

/**
 * Replaces the estimates that a sample has made obsolete. These are the lines of the user's plan that an import without
 * the sample writes too, so a value that the user has changed stays.
 */
function withoutEstimates(edited: string, unsampled: string, sampled: string): string {
  const estimate =
    /^ {2}(?:(?:#.*\r?\n {2})*(?:innodbSize|data):|(compression_ratio:| {2}- \{ name: [^,]*,)).*/gm;
  const linesOf = (text: string) => new Map([...text.matchAll(estimate)].map(([lines, key]) => [key, lines]));
  const [oldLines, newLines] = [linesOf(unsampled), linesOf(sampled)];
  return edited.replace(estimate, (lines, key?: string) =>
    lines.replaceAll('\r', '') === oldLines.get(key)
      ? (newLines.get(key) ?? lines).replaceAll('\n', lineBreakOf(edited))
      : lines,
  );
}

/** Returns a warning for each dump that stays, and in which a node is down that the new output shows as up. */
function olderDumpWarnings(
  { cluster, dumps }: EarlierFacts,
  newInventories: readonly Inventory[],
  newDumps: readonly string[],
): Message[] {
  if (cluster === undefined) return [];
  const idsOf = ({ nodes = [] }: Inventory, isWanted: typeof isDownState) => {
    const findInstance = instanceFinder(cluster, nodes);
    return nodes.flatMap((node) => (isWanted(stateOfWord(node.state)) && findInstance(node)?.id) || []);
  };
  const upNow = new Set(newInventories.flatMap((one) => idsOf(one, (state) => state === 'Up')));
  return dumps.flatMap((dump) => {
    const path = dumpPath(dump.kind);
    if (upNow.size === 0 || newDumps.includes(path)) return [];
    const nodes = idsOf(fromDump(dump), isDownState)
      .filter((id) => upNow.has(id))
      .join(', ');
    const command = dump.kind === 'stores' ? 'store' : 'health';
    return nodes === '' ? [] : message(messages.olderDump, { nodes, path, command });
  });
}

/** Returns the path of an imported file in the user's folder, in which the topology may have been renamed. */
function pathInFolder(name: string, { topology }: EarlierImport): string {
  if (name === 'topology.yaml') return topology;
  return name === 'topology.plan.yaml' ? planPath(topology) : name;
}

function textIn(imported: Imported | undefined, name: string): string {
  const text = imported?.files.find(({ path }) => path === name)?.text ?? '';
  return typeof text === 'string' ? text : [...text].join('');
}

/**
 * Returns true if the output lists nodes and the topology has none of them. Nodes of components that the topology lacks
 * are ignored.
 */
function isOtherCluster({ cluster }: EarlierFacts, newInventories: readonly Inventory[]): boolean {
  if (cluster === undefined) return false;
  const roles = new Set(cluster.instances.map(({ role }) => role));
  const parts = [...newInventories, ...newInventories.flatMap(({ dumps = [] }) => dumps.map(fromDump))];
  const nodes = parts.flatMap((part) => part.nodes ?? []).filter(({ component }) => roles.has(component));
  return nodes.length > 0 && !nodes.some(instanceFinder(cluster, nodes));
}

/**
 * Returns the facts of the earlier import that the new output does not replace. A dump of PD's settings may be
 * partial, so the old one is kept for merging.
 */
function factsStillValid(
  { cluster, nodes: earlierInventory, dumps }: EarlierFacts,
  newInventories: readonly Inventory[],
): Inventory[] {
  const newNodes = newInventories.flatMap((one) => one.nodes ?? []);
  const findInstance = cluster && instanceFinder(cluster, newNodes);
  // Drop a node's old state, such as Down, only if the new output lists a state for that node. A state in a dump does
  // not count, because PD may notice a failure later than TiUP or Kubernetes.
  const idsWithNewState = new Set(newNodes.flatMap((node) => (node.state && findInstance?.(node)?.id) ?? []));
  const hasLeader = newNodes.some(({ isLeader }) => isLeader);
  const nodes = earlierInventory.nodes?.map(({ state, isLeader, ...node }) => ({
    ...node,
    ...(state !== undefined && !idsWithNewState.has(node.address) && { state }),
    ...(isLeader && !hasLeader && { isLeader }),
  }));
  const newNames = new Set(
    newInventories.flatMap((one) => one.kubernetesNodes ?? []).map(({ name }) => name),
  );
  const kubernetesNodes = (earlierInventory.kubernetesNodes ?? []).filter(({ name }) => !newNames.has(name));
  // A filtered list is merged with the earlier list, and does not replace it.
  const newDumpKinds = new Set(
    newInventories
      .flatMap((one) => one.dumps ?? [])
      .flatMap((dump) => (fromDump(dump).isFiltered ? [] : dump.kind)),
  );
  return [
    { ...earlierInventory, nodes: nodes ?? [], kubernetesNodes },
    { dumps: dumps.filter(({ kind }) => kind === 'config' || !newDumpKinds.has(kind)) },
  ];
}

/** How the merge matches two texts: `namesOf` returns the identities of a list item, and `pairOf` finds a key in a map. */
const mergeRules: MergeRules = {
  namesOf: (item, path) => {
    const value = (key: string) => textAt(item, key);
    const section = serverSections.find(({ name }) => name === path);
    if (section === undefined) return [value('name')?.toLowerCase() ?? ''];
    // An instance is identified by its host and main port. A TiFlash also matches by `flash_service_port`, because an
    // import may have guessed one of its two ports.
    const keys = [section.mainPort ?? 'port', ...(section.role === 'tiflash' ? ['flash_service_port'] : [])];
    const defaultOf = (key: string) => section.fields.find(({ name }) => name === key)?.fallback;
    return keys.map((key) => `${value('host')?.toLowerCase()} ${value(key) ?? defaultOf(key)}`);
  },
  pairOf: (map, key, path) => {
    // A plan gives the size of the data in only one key, so all size keys count as the same key.
    const keys = path === 'workload' && sizeKinds.some((kind) => kind === key) ? sizeKinds : [key];
    return keys.flatMap((one) => findPath(map, one)?.pair ?? [])[0];
  },
};

/**
 * Merges a YAML file one document at a time; a manifest has a document for each TidbCluster. `edited` is the user's
 * text. `before` is generated without the new output, and `after` with it. On a conflict, the user's value stays and a
 * warning is added. Returns a message if `edited` is invalid, or if the edits would damage it.
 */
function mergeDocuments(
  path: string,
  edited: string,
  before: string,
  after: string,
  warnings: Message[],
): string | Message {
  const split = (text: string) => text.split(/^(?=---\r?$)/m);
  const nameOf = (text: string) => /^metadata:\s+name: *(\S+)/m.exec(text)?.[1];
  const [oldDocuments, newDocuments] = [split(before), split(after)];
  const keptValues = [];
  let [text, lineOffset] = ['', 0];
  for (const document of split(edited)) {
    const isSame = (other: string) => nameOf(other) === nameOf(document);
    // A document with only comments is not merged, unless it is the whole file.
    const isMergeable = /^[^#\s-]/m.test(document) || document === edited;
    const index = isMergeable ? newDocuments.findIndex(isSame) : -1;
    const [newDocument] = index < 0 ? [] : newDocuments.splice(index, 1);
    const merged =
      newDocument === undefined
        ? ({ ok: true, result: { text: document, kept: [] } } as const)
        : mergeThreeWay(
            path,
            { edited: document, before: oldDocuments.find(isSame) ?? '', after: newDocument },
            mergeRules,
          );
    if (!merged?.ok) return merged?.problem ?? message(messages.notYaml, { path });
    text += merged.result.text;
    for (const keptValue of merged.result.kept)
      keptValues.push({ ...keptValue, path, line: keptValue.line + lineOffset });
    lineOffset += document.split('\n').length - 1;
  }
  warnings.push(...keptValues.slice(0, maxKeptWarnings).map((one) => message(messages.kept, one)));
  if (keptValues.length > maxKeptWarnings)
    warnings.push(message(messages.keptMore, { path, count: keptValues.length - maxKeptWarnings }));
  // Append the documents that the new output adds, without their leading comments. A document that the earlier import
  // had too is not added again.
  const added = newDocuments.filter(
    (document) => nameOf(document) && !oldDocuments.some((old) => nameOf(old) === nameOf(document)),
  );
  return added.reduce(
    (mergedText, document) => `${mergedText.trimEnd()}\n---\n${document.replace(/^(?:(?:#.*|---)\n)*/, '')}`,
    text,
  );
}

/**
 * Appends the statements of `text` that `edited` lacks, one on each line. If `edited` sets a table's TiFlash replicas
 * several times, only its last statement is compared, because that overrides the others.
 */
function withNewStatements(edited: string, text: string): string {
  const lastLineByTarget = new Map(
    edited.split(/\r?\n/).map((line) => [line.split(' SET TIFLASH REPLICA ')[0], line]),
  );
  const known = new Set(lastLineByTarget.values());
  const added = text.split('\n').filter((line) => line !== '' && !known.has(line));
  return added.length === 0 ? edited : `${edited.trimEnd()}\n${added.join('\n')}\n`;
}
