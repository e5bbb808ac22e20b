/** Adds new output to the files of an earlier import, and keeps what the user has written in them. */

import { type Message, message, render, type Template, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { type MergeRules, mergeThreeWay } from '../../base/text/edit/three-way';
import { textAt } from '../../base/text/tree/walk';
import { findPath } from '../../input/formats/keys';
import { instanceFinder } from '../../input/formats/pd/match';
import type { Inventory } from '../../input/import/inventory';
import { readPasted } from '../../input/import/read';
import { serverSections } from '../../input/schemas/tiup/topology';
import type { InputFile } from '../../workspace/files';
import { planPath } from '../../workspace/plans';
import { type Earlier, type EarlierImport, readEarlier } from './earlier';
import { dumpPath, fromDump } from './from-dumps';
import { type Imported, type ImportOptions, importFiles } from './import';
import { withoutOutdatedNotes, withShownOf } from './renewed-comments';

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
  kept: tr('{path}:{line} keeps its value. The output has {key}: {value}.'),
  keptMore: tr('{path} keeps {count} more values that differ from the output.'),
};

const keptNamedMost = 5;
const importMark = /^# (?:Imported by Regionwise|由 Regionwise 导入)/m;

/**
 * The result of an addition. `isUnrelated` means that the output does not belong to the earlier files, and may be
 * imported alone.
 */
export type Addition = Result<Imported> & { readonly isUnrelated?: true };

/**
 * Returns the files that change when `files` are added to an earlier import. New nodes, labels, settings and tables
 * are added, and a dump replaces the older dump of its kind. A value that the user has changed stays, with a warning.
 * No node is removed. The result describes the whole cluster, and what is still missing.
 */
export function addToImport(
  folder: EarlierImport,
  files: readonly InputFile[],
  options: Pick<ImportOptions, 'language' | 'today'>,
): Addition {
  const textOf = (path: string) => folder.files.find((file) => file.path === path)?.text;
  const earlier = readEarlier(folder);
  const news = files.flatMap(({ text }) => {
    const read = readPasted(text);
    return read?.ok ? read.result : [];
  });
  const unrelated = (template: Template) =>
    ({ ok: false, isUnrelated: true, problem: message(template, { path: folder.topology }) }) as const;
  const isMarked = importMark.test(textOf(folder.topology) ?? textOf(planPath(folder.topology)) ?? '');
  if (!isMarked && !earlier.cluster?.shown?.unseen.size) return unrelated(messages.notImported);
  if (isOtherCluster(earlier, news)) return unrelated(messages.otherCluster);

  const after = importFiles(files, { ...options, earlier: stillValid(earlier, news) });
  if (!after.ok) return after;
  const again = ({ nodes, dumps }: Earlier, rest: Inventory = {}) => {
    const answer = importFiles([], { ...options, earlier: [rest, nodes, { dumps }] });
    return answer.ok ? answer.result : undefined;
  };
  const before = again(earlier);
  const newDumps = news.flatMap(({ dumps = [] }) => dumps.map(({ kind }) => dumpPath(kind)));
  const warnings: Message[] = [];
  const written: (InputFile & { readonly name: string })[] = [];
  for (const { path: name } of after.result.files) {
    const path = ownPath(name, folder);
    const [edited, text] = [textOf(path), textIn(after.result, name)];
    if (name.startsWith('state/') && !newDumps.includes(name)) continue;
    if (edited === undefined || name.startsWith('state/')) written.push({ name, path, text });
    else if (name.endsWith('.sql')) written.push({ name, path, text: withNewLines(edited, text) });
    else {
      const merged = mergeDocuments(path, edited, textIn(before, name), text, warnings);
      if (merged === undefined) return { ok: false, problem: message(messages.notYaml, { path }) };
      written.push({ name, path, text: name === 'topology.yaml' ? withShownOf(text, merged) : merged });
    }
  }

  const now = readEarlier({
    ...folder,
    files: [...written, ...folder.files.filter(({ path }) => written.every((one) => one.path !== path))],
  });
  const [wholeBefore, whole = after.result] = [again(earlier, earlier.rest), again(now, now.rest)];
  const changed = written
    .map(({ name, path, text }) => ({
      path,
      text: name.endsWith('.yaml')
        ? withoutOutdatedNotes(text, textIn(wholeBefore, name), textIn(whole, name))
        : text,
    }))
    .filter(({ path, text }) => text !== textOf(path));
  const { result } = after.result;
  const all = [...result.warnings, ...warnings.map((one) => render(one, options.language))];
  // A plan does not name policies, so only the new output can show that one is missing.
  const policies = result.missing.filter(({ command }) => /PLACEMENT POLICY/.test(command));
  return {
    ok: true,
    result: {
      files: changed,
      result: {
        ...result,
        outcome: { ...whole.result.outcome, status: all.length > 0 ? 'warning' : 'ok' },
        files: changed.map(({ path }) => path),
        missing: [...policies, ...whole.result.missing],
        warnings: all,
      },
    },
  };
}

/** Returns the path of an imported file in the user's folder, in which the topology may have been renamed. */
function ownPath(name: string, { topology }: EarlierImport): string {
  if (name === 'topology.yaml') return topology;
  return name === 'topology.plan.yaml' ? planPath(topology) : name;
}

function textIn(imported: Imported | undefined, name: string): string {
  const text = imported?.files.find(({ path }) => path === name)?.text ?? '';
  return typeof text === 'string' ? text : [...text].join('');
}

/**
 * Returns true if the output has nodes of components that the topology also has, but none of these nodes is in the
 * topology.
 */
function isOtherCluster({ cluster }: Earlier, news: readonly Inventory[]): boolean {
  if (cluster === undefined) return false;
  const roles = new Set(cluster.instances.map(({ role }) => role));
  const parts = [...news, ...news.flatMap(({ dumps = [] }) => dumps.map(fromDump))];
  const nodes = parts.flatMap((part) => part.nodes ?? []).filter(({ component }) => roles.has(component));
  return nodes.length > 0 && !nodes.some(instanceFinder(cluster, nodes));
}

/**
 * Returns the parts of the earlier import that the new output does not replace. PD's settings come in parts, so they
 * are kept for merging.
 */
function stillValid({ cluster, nodes: part, dumps }: Earlier, news: readonly Inventory[]): Inventory[] {
  const listed = news.flatMap((one) => one.nodes ?? []);
  const finder = cluster && instanceFinder(cluster, listed);
  // A dump does not clear a state that TiUP or Kubernetes has shown, because PD may notice a failure later.
  const seen = new Set(listed.flatMap((node) => (node.state && finder?.(node)?.id) ?? []));
  const hasLeader = listed.some(({ isLeader }) => isLeader);
  const nodes = part.nodes?.map(({ state, isLeader, ...node }) => ({
    ...node,
    ...(state !== undefined && !seen.has(node.address) && { state }),
    ...(isLeader && !hasLeader && { isLeader }),
  }));
  const machines = [...(part.machines ?? [])].filter(
    ([name]) => !news.some((one) => one.machines?.has(name)),
  );
  const kinds = new Set(news.flatMap((one) => one.dumps ?? []).map(({ kind }) => kind));
  return [
    { ...part, nodes: nodes ?? [], machines: new Map(machines) },
    { dumps: dumps.filter(({ kind }) => kind === 'config' || !kinds.has(kind)) },
  ];
}

const sizeKeys = ['data', 'innodbSize', 'exportSize', 'sizeOnDisk'];

const rules: MergeRules = {
  namesOf: (item, path) => {
    const value = (key: string) => textAt(item, key);
    const section = serverSections.find(({ name }) => name === path);
    if (section === undefined) return [value('name')?.toLowerCase() ?? ''];
    // An import may have guessed one of the two ports that identify a TiFlash.
    const keys = [section.mainPort ?? 'port', ...(section.role === 'tiflash' ? ['flash_service_port'] : [])];
    const usual = (key: string) => section.fields.find(({ name }) => name === key)?.fallback;
    return keys.map((key) => `${value('host')?.toLowerCase()} ${value(key) ?? usual(key)}`);
  },
  pairOf: (map, key, path) => {
    // A plan gives the size of the data in only one key, so all size keys count as the same key.
    const keys = path === 'workload' && sizeKeys.includes(key) ? sizeKeys : [key];
    return keys.flatMap((one) => findPath(map, one)?.pair ?? [])[0];
  },
};

/**
 * Merges a YAML file document by document; a manifest has one for each TidbCluster. Returns undefined if the edited
 * text is invalid.
 */
function mergeDocuments(
  path: string,
  edited: string,
  before: string,
  after: string,
  warnings: Message[],
): string | undefined {
  const split = (text: string) => text.split(/^(?=---\r?$)/m);
  const nameOf = (text: string) => /^metadata:\s+name: *(\S+)/m.exec(text)?.[1];
  const [olds, news] = [split(before), split(after)];
  const kept = [];
  let [text, lines] = ['', 0];
  for (const own of split(edited)) {
    const isSame = (other: string) => nameOf(other) === nameOf(own);
    const at = /^[^#\s-]/m.test(own) || own === edited ? news.findIndex(isSame) : -1;
    const [wanted] = at < 0 ? [] : news.splice(at, 1);
    const merged =
      wanted === undefined
        ? { text: own, kept: [] }
        : mergeThreeWay({ edited: own, before: olds.find(isSame) ?? '', after: wanted }, rules);
    if (merged === undefined) return undefined;
    text += merged.text;
    for (const one of merged.kept) kept.push({ ...one, path, line: one.line + lines });
    lines += own.split('\n').length - 1;
  }
  warnings.push(...kept.slice(0, keptNamedMost).map((one) => message(messages.kept, one)));
  if (kept.length > keptNamedMost)
    warnings.push(message(messages.keptMore, { path, count: kept.length - keptNamedMost }));
  const added = news.filter((one) => nameOf(one) && !olds.some((old) => nameOf(old) === nameOf(one)));
  return added.reduce((all, one) => `${all.trimEnd()}\n---\n${one.replace(/^(?:(?:#.*|---)\n)*/, '')}`, text);
}

/**
 * Appends the new statements of `text`, one on each line. Only the last statement that sets a table's TiFlash
 * replicas counts as present.
 */
function withNewLines(edited: string, text: string): string {
  const last = new Map(edited.split(/\r?\n/).map((line) => [line.split(' SET TIFLASH REPLICA ')[0], line]));
  const known = new Set(last.values());
  const added = text.split('\n').filter((line) => line !== '' && !known.has(line));
  return added.length === 0 ? edited : `${edited.trimEnd()}\n${added.join('\n')}\n`;
}
