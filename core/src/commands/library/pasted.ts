/** Lets pasted output replace a topology. The output is imported in memory, and the answer names the pasted files. */

import { remembered } from '../../base/collections/remembered';
import { type Language, message, render, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { OnStep } from '../../base/steps';
import { parseFile } from '../../base/text/parse';
import { absolute } from '../../base/text/tree/place';
import { asMap } from '../../base/text/tree/walk';
import { type Imported, importFiles } from '../../generate/import/import';
import { policiesPath } from '../../generate/import/policies-file';
import { holdsClusters } from '../../input/cluster/described-in';
import { kindByName } from '../../input/formats/pd/kind';
import type { Inventory } from '../../input/import/inventory';
import { looksPasted, readOtherSql, readPasted } from '../../input/import/read';
import type { Statement } from '../../input/import/schema/script';
import type { ImportResult } from '../../model/results/import-result';
import type { InputFile } from '../../workspace/files';
import { resolvePath } from '../../workspace/paths';
import { planPath } from '../../workspace/plans';
import { analyseFile } from '../../workspace/workspace';
import { askBesideTopology, pastedDumpPath } from './beside-topology';
import { linkFiles } from './link-files';
import { type Origin, withOrigins } from './origins';

const messages = {
  missing: tr('{what}: not in the pasted output. {how}'),
  noNodes: tr(
    '{paths} names no TiKV or PD. Add the output of `tiup cluster display`, or run `regionwise import` and then `regionwise design` for a new cluster.',
  ),
  severalPlans: tr('Pasted output takes one plan. Choose one of {paths}.'),
  ownSection: tr(
    '`{key}` is taken from {path} alone. To combine it with the pasted output, run `regionwise import` and edit the plan that it writes.',
  ),
  leftOut: tr('{path} was not understood, and this answer leaves it out.'),
};

interface Options {
  readonly language: Language;
  readonly today?: string;
  /** True for `check`, which needs no nodes and reports unrecognised files itself. */
  readonly isCheck?: true;
}

interface Pasted {
  readonly file: InputFile;
  /** The parsed content. Empty if the text is truncated. */
  readonly parts: readonly Inventory[];
}

const kindOf = remembered(({ path, text }: InputFile) => analyseFile(path, text).read.kind);

/** Parses a file that holds pasted output or a schema, even a truncated one. Returns undefined for other files. */
export function pastedIn(file: InputFile): Pasted | undefined {
  if (!looksPasted(file.text)) return undefined;
  const kind = kindOf(file);
  // A file that was read as placement policies may also be a schema.
  const read = kind === 'none' || kind === 'sql' ? readPasted(file.text) : undefined;
  if (read === undefined || (kind === 'sql' && !read.ok)) return undefined;
  return { file, parts: read.ok ? read.result : [] };
}

/** Parses a SQL file that is part of a schema but defines no table, such as a file of policies. */
function otherSqlIn(file: InputFile): Pasted | undefined {
  const read = /\.sql$/i.test(file.path) ? readOtherSql(file.path, file.text) : undefined;
  return read?.ok ? { file, parts: read.result } : undefined;
}

/** Returns the files of an import, with the chunks of each joined into one string. */
export function wholeFiles({ files }: Imported): InputFile[] {
  return files.map(({ path, text }) => ({
    path,
    text: typeof text === 'string' ? text : [...text].join(''),
  }));
}

/** Returns the warnings of an import, and for each missing fact a line on how to get it. */
export function importWarnings({ warnings, missing }: ImportResult, language: Language): string[] {
  return [
    ...warnings,
    ...missing.map(({ what, how }) => render(message(messages.missing, { what, how }), language)),
  ];
}

/**
 * Runs `ask` on the files. If no file has a cluster and some are pasted output, `ask` runs on the files that `import`
 * would write, and missing facts are added to `warnings`. Truncated output is a problem. `finish` is applied only to
 * results on imported files.
 */
export function withPasted<T extends object>(
  given: readonly InputFile[],
  options: Options,
  ask: (files: readonly InputFile[]) => Result<T>,
  finish?: (result: T, sources: readonly InputFile[]) => T,
): Result<T> {
  const files = linkFiles(given);
  const named = files.filter((_, index) => isNamed(given[index]));
  const beside = () => {
    const outputs = named.flatMap((file) =>
      /\.(?:ya?ml|sql)$/i.test(file.path) ? [] : (pastedIn(file) ?? []),
    );
    return askBesideTopology(files, outputs, options.isCheck === true, ask);
  };
  if (files.some(isPlainTopology)) return beside();
  if (!named.some(({ text }) => looksPasted(text))) return ask(files);
  if (files.some((file) => !file.state && holdsClusters(kindOf(file)))) return beside();
  const found = named.flatMap((file) => pastedIn(file) ?? otherSqlIn(file) ?? []);
  const pasted = options.isCheck ? worthChecking(found) : found;
  const [first] = pasted;
  const sources = pasted.map(({ file }) => file);
  if (first === undefined || sources.every((file) => kindOf(file) === 'sql')) return ask(files);

  const { language, today, isCheck } = options;
  const imported = importFiles(sources, { language, today });
  if (!imported.ok) return imported;
  const hasTopology = imported.result.files.some(({ path }) => path === 'topology.yaml');
  if (!hasTopology && !isCheck)
    return { ok: false, problem: message(messages.noNodes, { paths: pathsOf(sources) }) };
  const plans = named.filter((file) => kindOf(file) === 'plan');
  if (plans.length > 1 && hasTopology)
    return { ok: false, problem: message(messages.severalPlans, { paths: pathsOf(plans) }) };
  const plan = hasTopology ? plans[0] : undefined;
  const foreign = isCheck ? [] : named.filter((file) => !sources.includes(file) && kindOf(file) === 'none');
  // Use the original SQL files to keep their line numbers, unless schema statements may affect their policies.
  const keepsSql =
    isCheck ||
    pasted.every(({ file, parts }) =>
      kindOf(file) === 'sql' ? !looksPasted(file.text) : !parts.some(hasSchema),
    );
  // Skip a `state` folder that was only found next to the output, because it may belong to another cluster.
  const others = files.filter(
    (file) =>
      file !== plan &&
      !(file.state && file.companion && given[files.indexOf(file)]?.companion) &&
      (!sources.includes(file) || (keepsSql && kindOf(file) === 'sql')),
  );
  const written = wholeFiles(imported.result).filter(({ path }) => !keepsSql || path !== policiesPath);
  const { made, notes } = place(written, { first, pasted, plan, others });
  const answer = ask([...made.map(({ file }) => file), ...others]);
  if (!answer.ok) return { ok: false, problem: withOrigins(answer.problem, made) };
  const result: T & { readonly warnings?: readonly string[] } = withOrigins(answer.result, made);
  const warnings = [
    ...(result.warnings ?? []),
    ...[...notes, ...foreign.map(({ path }) => message(messages.leftOut, { path }))].map((note) =>
      render(note, language),
    ),
    ...importWarnings(imported.result.result, language),
  ];
  const whole = warnings.length === 0 ? result : { ...result, warnings };
  return { ok: true, result: finish?.(whole, sources) ?? whole };
}

/** Returns true for an obvious topology. Most runs have one, and then need no import. */
function isPlainTopology({ path, text }: InputFile): boolean {
  return /\.ya?ml$/i.test(path) && /^(?:(?:pd|tikv)_servers:|kind: TidbCluster$)/m.test(text);
}

/**
 * Returns the pasted files that `check` should import. Hooks pass `check` every file of a repository. YAML that
 * contains SQL, or JSON that has a key of PD's settings, must not change the exit code.
 */
function worthChecking(found: readonly Pasted[]): readonly Pasted[] {
  const hasNodes = ({ nodes = [], dumps = [] }: Inventory) =>
    nodes.length > 0 || dumps.some(({ kind }) => kind === 'stores');
  const kept = found.filter(
    ({ file, parts }) =>
      !/\.ya?ml$/i.test(file.path) || parts.some((part) => hasNodes(part) || part.machines),
  );
  const saysMuch = ({ parts }: Pasted) =>
    parts.length === 0 ||
    parts.some((part) => hasNodes(part) || part.tables?.length || part.script?.statements.some(createsTable));
  return kept.some(saysMuch) ? kept : [];
}

function createsTable({ changes }: Statement): boolean {
  return changes.some(({ kind }) => kind === 'createTable');
}

function hasSchema({ tables, script }: Inventory): boolean {
  return tables !== undefined || script !== undefined;
}

function isNamed(file: InputFile | undefined): boolean {
  return file !== undefined && !file.companion && !file.state && !file.inFolder;
}

function pathsOf(files: readonly InputFile[]): string {
  return files.map(({ path }) => path).join(', ');
}

interface Run {
  readonly first: Pasted;
  readonly pasted: readonly Pasted[];
  readonly plan: InputFile | undefined;
  readonly others: readonly InputFile[];
}

/** Assigns the imported files paths next to the pasted output, so that the analysis joins them into one cluster. */
function place(written: readonly InputFile[], { first, pasted, plan, others }: Run) {
  const sourceOf = (has: (part: Inventory) => unknown) => pasted.find(({ parts }) => parts.some(has))?.file;
  const main = sourceOf(({ nodes }) => nodes?.length) ?? sourceOf(({ dumps }) => dumps?.length) ?? first.file;
  // A TiUP cluster takes its name from its file, so the file is named after the cluster.
  const name =
    pasted.flatMap(({ parts }) => parts.flatMap((part) => part.name ?? []))[0] ??
    main.path.replace(/^.*\/|\.[^./]*$/g, '');
  const usual = resolvePath(main.path, `${/^\w[\w-]*$/.test(name) ? name : 'pasted'}.yaml`);
  const topology = others.some(({ path }) => path === usual) ? usual.replace(/yaml$/, 'yml') : usual;
  const ownDumps = others.filter(({ state }) => state);
  const made: Origin[] = [];
  const notes = [];
  const add = (path: string, text: string, source: InputFile, more: Partial<Origin> = {}) =>
    made.push({ file: { path, text, governed: source.governed ?? [] }, source, ...more });
  for (const { path, text } of written) {
    const kind = kindByName(path);
    if (path === 'topology.yaml') add(topology, text, main);
    else if (path === 'topology.plan.yaml' && plan !== undefined) {
      const joined = joinPlans(plan.text, text);
      add(planPath(topology), joined.text, plan);
      notes.push(...joined.leftOut.map((key) => message(messages.ownSection, { key, path: plan.path })));
    } else if (path === 'topology.plan.yaml') {
      add(planPath(topology), text, sourceOf(hasSchema) ?? main, { keepsName: true });
    } else if (path === policiesPath) {
      const source = pasted.find(({ file }) =>
        /(?:CREATE|ALTER)\s+PLACEMENT|SET\s+TIFLASH/i.test(file.text),
      )?.file;
      add(topology.replace(/ya?ml$/, policiesPath), text, source ?? sourceOf(hasSchema) ?? main);
    } else if (kind !== undefined) {
      const at = pastedDumpPath(kind, topology, ownDumps);
      if (at === undefined) continue;
      const source = sourceOf(({ dumps }) => dumps?.some((dump) => dump.kind === kind)) ?? main;
      made.push({ file: { path: at, text, state: true, governed: source.governed ?? [] }, source });
    }
  }
  return { made, notes };
}

/** Appends the imported sections that the user's plan lacks, so that the user's lines keep their numbers. */
function joinPlans(own: string, imported: string): { text: string; leftOut: readonly string[] } {
  const parse = (text: string) => parseFile('topology.plan.yaml', text);
  const sectionsOf = (text: string) => asMap(parse(text).documents[0]?.root)?.pairs ?? [];
  const taken = new Set(sectionsOf(own).map(({ key }) => key.text));
  const sections = sectionsOf(imported).filter(({ value }) => value !== undefined);
  const added = sections.filter(({ key }) => !taken.has(key.text));
  const text = [own, ...added.map((pair) => imported.slice(absolute(pair).from, absolute(pair).to)), ''].join(
    '\n',
  );
  // Appending fails if the user's plan is a flow map in braces.
  const fits = sectionsOf(text).length === taken.size + added.length && parse(text).problems.length === 0;
  const leftOut = sections.filter((pair) => !fits || !added.includes(pair)).map(({ key }) => key.text);
  return { text: fits ? text : own, leftOut };
}

/** Runs `withPasted` for work with a preview, so that the preview has the same paths and warnings as the result. */
export function withPastedSteps<T extends object>(
  given: readonly InputFile[],
  options: Options & { readonly onStep?: OnStep<T> },
  ask: (files: readonly InputFile[], onStep: OnStep<T>) => Result<T>,
): Result<T> {
  const onStep: OnStep<T> = (share, result) => {
    const preview = result && withPasted(given, options, () => ({ ok: true, result }));
    options.onStep?.(share, preview?.ok ? preview.result : undefined);
  };
  return withPasted(given, options, (files) => ask(files, onStep));
}
