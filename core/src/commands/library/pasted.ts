/**
 * Lets the user pass pasted output, such as that of `tiup cluster display`, instead of a topology. The output is
 * imported in memory, and the answer names the pasted files.
 */

import { withFields } from '../../base/collections/lazy-fields';
import { type Language, message, render, tr } from '../../base/messages/message';
import { asClause } from '../../base/messages/punctuation';
import type { Result } from '../../base/result';
import { parseFile } from '../../base/text/parse';
import { absolute } from '../../base/text/tree/place';
import { asMap } from '../../base/text/tree/walk';
import { pasteMark } from '../../check/refusals';
import { type Imported, importFiles } from '../../generate/import/import';
import { isForSizing } from '../../generate/import/missing';
import { policiesPath } from '../../generate/import/policies-file';
import { holdsClusters } from '../../input/cluster/described-in';
import { kindByName } from '../../input/formats/pd/kind';
import type { Inventory } from '../../input/import/inventory';
import { looksPasted, readOtherSql, readPasted } from '../../input/import/read';
import type { ImportResult } from '../../model/results/import-result';
import { lackedFactId, type Remark, type Remarked, remarksOf } from '../../model/results/statements/remark';
import type { InputFile } from '../../workspace/files';
import { kubectlOutputOf } from '../../workspace/kubectl/output';
import { isEarlierListName } from '../../workspace/neighbours';
import { isInState, resolvePath } from '../../workspace/paths';
import { planPath } from '../../workspace/plans';
import { withSaveAdvice } from '../../workspace/record/kubectl-lists';
import { earlierList, hasStores, pastedDumpPath, pastedOf, withOutputs } from './beside-topology';
import { asGiven, type CommandInput, type InputTopic, withMoreWarnings } from './command-input';
import { type FileOrigin, withOrigins } from './origins';
import { columnGaps, gapsBesideTopology } from './paste-gaps';
import { createsTable, isOnlySql, isReadAsSql, kindOf, variablesIn } from './pasted-sql';

const messages = {
  missing: tr('The input lacks {what}. {how}'),
  noNodes: tr(
    '{paths} names no TiKV or PD. Add the output of `tiup cluster display`<cli>, or run `regionwise import` and then `regionwise design` for a new cluster</cli>.',
  ),
  severalPlans: tr('Saved output can be used with only one plan file. Choose one of {paths}.'),
  sectionNotMerged: tr(
    '`{key}` is taken from {path} alone.<cli> To combine it with the saved output, run `regionwise import` and edit the plan file that it writes.</cli>',
  ),
};

interface Answered {
  readonly warnings?: readonly string[];
  readonly outcome?: Remarked;
}

interface Pasted {
  readonly file: InputFile;
  /** The parsed content: the nodes, dumps or tables that each pasted command printed. Empty if the text is truncated. */
  readonly parts: readonly Inventory[];
}

/** Parses a file that holds pasted output or a schema, even a truncated one. Returns undefined for other files. */
export function pastedIn(file: InputFile): Pasted | undefined {
  const { parts = [], broken } = kubectlOutputOf(file) ?? {};
  if (parts.length > 0 || broken) return { file, parts };
  if (!looksPasted(file.text)) return undefined;
  const kind = kindOf(file);
  // A file of the kind `sql` has placement policies, but it may also be a schema with tables.
  const parsed = kind === 'none' || kind === 'sql' ? readPasted(file.text) : undefined;
  if (parsed === undefined || (kind === 'sql' && !parsed.ok)) return undefined;
  return { file, parts: parsed.ok ? parsed.result : [] };
}

/** Parses a SQL file that is part of a schema but defines no table, such as a file of policies. */
function otherSqlIn(file: InputFile): Pasted | undefined {
  const parsed = /\.sql$/i.test(file.path) ? readOtherSql(file.path, file.text) : undefined;
  return parsed?.ok ? { file, parts: parsed.result } : undefined;
}

/** Returns the files of an import. A large file comes in chunks, which are joined into one string. */
export function wholeFiles({ files }: Imported): InputFile[] {
  return files.map(({ path, text }) => ({
    path,
    text: typeof text === 'string' ? text : [...text].join(''),
  }));
}

/** Returns the warnings of an import, and for each missing fact a line on how to get it. */
export function importWarnings(
  { warnings, notes = [], missing }: ImportResult,
  language: Language,
): string[] {
  return [...warnings, ...notes, ...missingWarnings(missing, language)];
}

function missingWarnings(missing: ImportResult['missing'], language: Language): string[] {
  return missing.map(({ what, how }) =>
    render(message(messages.missing, { what: asClause(what), how }), language),
  );
}

/**
 * Imports pasted output, if the files have no cluster. The answer then warns of missing facts. Beside a cluster, the
 * output only adds its running state. Truncated output is refused.
 */
export function withPasted(
  files: readonly InputFile[],
  topic: InputTopic,
  language: Language,
): Result<CommandInput> {
  const [isCheck, isWhy] = [topic === 'findings', topic === 'stores'];
  const namedFiles = files.filter(isNamedByUser);
  const runBesideTopology = () => besideTopology(files, topic, language);
  // The cheap tests come first.
  if (files.some(isPlainTopology)) return runBesideTopology();
  const hasPaste = namedFiles.some(({ text }) => looksPasted(text));
  const nodeDumps = dumpsWithNodes(files);
  if (!hasPaste && nodeDumps.length === 0) return runBesideTopology();
  // `state` flags a dump.
  if (files.some((file) => !file.state && holdsClusters(kindOf(file)))) return runBesideTopology();
  const candidates = [
    ...namedFiles.flatMap((file) => pastedIn(file) ?? otherSqlIn(file) ?? []),
    ...nodeDumps.map((file) => pastedIn(file) ?? { file, parts: [] }),
  ];
  const pasted = isCheck ? worthChecking(candidates) : candidates;
  const [first] = pasted;
  const sources = pasted.map(({ file }) => file);
  if (first === undefined || pasted.every(({ file, parts }) => isOnlySql(file, parts))) return asGiven(files);

  // The import gets no date, so that it adds no `asOf` to the user's plan.
  const imported = importFiles(sources, {
    language,
    allowsSomeStores: isWhy || undefined,
    keepsVariables: true,
  });
  if (!imported.ok) return imported;
  const hasTopology = imported.result.files.some(({ path }) => path === 'topology.yaml');
  if (!hasTopology && !isCheck)
    return { ok: false, problem: message(messages.noNodes, { paths: pathsOf(sources) }) };
  const plans = namedFiles.filter((file) => kindOf(file) === 'plan');
  if (plans.length > 1 && hasTopology)
    return { ok: false, problem: message(messages.severalPlans, { paths: pathsOf(plans) }) };
  const plan = hasTopology ? plans[0] : undefined;
  // The import collects the placement policies in one new file. Prefer the user's own SQL files, so that findings keep
  // their line numbers. But a schema's statements may affect the policies, so with a schema only `check` uses the
  // originals.
  const usesOriginalSql =
    isCheck ||
    pasted.every(({ file, parts }) =>
      kindOf(file) === 'sql' ? !looksPasted(file.text) : !parts.some(hasSchema),
    );
  // These files are passed on unchanged. A dump that was only found nearby (`companion`) is left out, because it may
  // belong to another cluster.
  const unchangedFiles = files.filter(
    (file) =>
      file !== plan &&
      !(file.state && file.companion) &&
      (!sources.includes(file) ||
        (usesOriginalSql && kindOf(file) === 'sql') ||
        (isCheck && isReadAsSql(file))),
  );
  const importedFiles = wholeFiles(imported.result).filter(
    ({ path }) => !usesOriginalSql || path !== policiesPath,
  );
  const { origins, notes } = assignPaths(importedFiles, {
    firstPasted: first,
    pasted,
    plan,
    others: unchangedFiles,
  });
  // The record of the answer lists the user's files, and not those that were made from them.
  const readFiles = [...pasted, ...(plan ? [{ file: plan, parts: [] }] : [])].flatMap(({ file, parts }) =>
    isCheck ||
    !hasTopology ||
    unchangedFiles.includes(file) ||
    origins.some((one) => one.file.path === file.path)
      ? []
      : { path: file.path, text: variablesIn(file), pasted: pastedOf(parts) },
  );
  const derivedFiles = origins.map(({ file, source }) =>
    file.path === source.path ? file : { ...file, pasted: { isDerived: true as const } },
  );
  const { result: found } = imported.result;
  const sizingFacts = topic === 'failures' ? found.missing.filter(isForSizing) : [];
  const missing = found.missing.filter((fact) => !sizingFacts.includes(fact));
  const warnings = [
    ...[...notes, ...(isWhy ? columnGaps(pasted) : [])].map((note) => render(note, language)),
    ...(isWhy ? found.warnings : importWarnings({ ...found, missing }, language)),
  ];
  const finish = <T extends object>(answer: Result<T>): Result<T> => {
    if (!answer.ok) return { ok: false, problem: withOrigins(answer.problem, origins) };
    const result: T & Answered = withOrigins(answer.result, origins);
    const all = [...(result.warnings ?? []), ...warnings];
    return { ok: true, result: withWarnings(result, all, missingWarnings(sizingFacts, language)) };
  };
  return { ok: true, result: { files: [...derivedFiles, ...readFiles, ...unchangedFiles], sources, finish } };
}

/** Returns the result with its warnings. The `lacked` facts become remarks, which wait for `--all`. */
function withWarnings<T extends Answered>(
  result: T,
  warnings: readonly string[],
  lacked: readonly string[],
): T {
  if (warnings.length + lacked.length === 0) return result;
  const remarks = lacked.map(
    (text): Remark => ({ id: lackedFactId, topic: 'sources:missing', part: 'assumed', text }),
  );
  const outcome = remarks.length > 0 && result.outcome;
  return withFields(result, {
    warnings: [...warnings, ...lacked],
    ...(outcome && { outcome: { ...outcome, statements: [...remarksOf(outcome), ...remarks] } }),
  });
}

/** Returns the files of a cluster with the running state that its pasted and saved outputs show. */
function besideTopology(
  files: readonly InputFile[],
  topic: InputTopic,
  language: Language,
): Result<CommandInput> {
  const isCheck = topic === 'findings';
  // Output may have been saved under the name of a YAML file. But a Git hook gives `check` YAML that only quotes some.
  const isCandidate = ({ path, text }: InputFile) =>
    /\.ya?ml$/i.test(path) ? !isCheck && !/^[\w"]+:/m.test(text) : !/\.sql$|(?:^|\/)readme[^/]*$/i.test(path);
  const all = files
    .filter((file) => file.foundAs === 'output' || (isNamedByUser(file) && isCandidate(file)))
    .flatMap((file) => pastedIn(file) ?? []);
  // Who names a list of stores means that one, and not an earlier or a later one beside the topology.
  const namesStores = all.some(({ file, parts }) => !file.foundAs && parts.some(hasStores));
  const outputs = all.filter(
    ({ file, parts }) => !(namesStores && file.foundAs && !isInState(file.path) && parts.some(hasStores)),
  );
  if (outputs.length === 0) return asGiven(files);
  // The import says where a truncated output breaks off. The record of the files says it for that of kubectl.
  const truncated = isCheck
    ? undefined
    : outputs.find(({ file, parts }) => parts.length === 0 && kubectlOutputOf(file) === undefined);
  const refusal = truncated && importFiles([truncated.file], { language });
  if (truncated && refusal?.ok === false)
    return { ok: false, problem: withSaveAdvice(refusal.problem, truncated.file.path, truncated.file.text) };
  const { files: prepared, origins } = withOutputs(files, outputs, isCheck);
  const gaps = (topic === 'stores' ? gapsBesideTopology(outputs) : []).map((gap) => render(gap, language));
  // The answer must name the pasted files instead of the in-memory ones.
  const finish = <T extends object>(answer: Result<T>) =>
    withMoreWarnings(origins.length === 0 ? answer : withOrigins(answer, origins), gaps);
  const sources = origins.flatMap(({ source }) => (source.companion ? [] : source));
  return { ok: true, result: { files: prepared, finish, ...(sources.length > 0 && { sources }) } };
}

/** Returns the files with the running state that the outputs in a cluster's folder show. An editor names no output. */
export function withFoundOutputs(files: readonly InputFile[]): readonly InputFile[] {
  const outputs = files.flatMap((file) => (file.foundAs === 'output' && pastedIn(file)) || []);
  return outputs.length === 0 ? files : withOutputs(files, outputs, false).files;
}

/** Returns the requested dumps from which a topology can be imported, with that of the stores first. */
function dumpsWithNodes(files: readonly InputFile[]): InputFile[] {
  return ['stores', 'members', 'health', 'config'].flatMap((kind) =>
    files.filter(({ path, state, companion }) => state && !companion && kindByName(path) === kind),
  );
}

/** Returns true for an obvious topology. Most runs have one, and then need no import. */
export function isPlainTopology({ path, text }: InputFile): boolean {
  return /\.ya?ml$/i.test(path) && /^(?:(?:pd|tikv)_servers:|kind: TidbCluster$)/m.test(text);
}

/**
 * Returns the pasted files that `check` should import. Git hooks run `check` on every file of a repository, and some
 * only look pasted, such as YAML with SQL in it, or JSON with a key of PD's settings. Those must not change the exit
 * code.
 */
function worthChecking(candidates: readonly Pasted[]): readonly Pasted[] {
  const hasNodes = ({ nodes = [], dumps = [], isFiltered }: Inventory) =>
    !isFiltered && (nodes.length > 0 || dumps.some(({ kind }) => kind === 'stores'));
  const plausible = candidates.filter(
    ({ file, parts }) =>
      !/\.ya?ml$/i.test(file.path) || parts.some((part) => hasNodes(part) || part.kubernetesNodes),
  );
  // Returns true for output that is truncated, or that has nodes or tables.
  const isClearlyPasted = ({ parts }: Pasted) =>
    parts.length === 0 ||
    parts.some((part) => hasNodes(part) || part.tables?.length || part.script?.statements.some(createsTable));
  return plausible.some(isClearlyPasted) ? plausible : [];
}

function hasSchema({ tables, script }: Inventory): boolean {
  return tables !== undefined || script !== undefined;
}

/** Returns true if the user named the file explicitly, and false if it was found next to another or in a folder. */
function isNamedByUser(file: InputFile): boolean {
  return !file.companion && !file.state && !file.inFolder;
}

function pathsOf(files: readonly InputFile[]): string {
  return files.map(({ path }) => path).join(', ');
}

interface UserFiles {
  readonly firstPasted: Pasted;
  readonly pasted: readonly Pasted[];
  readonly plan: InputFile | undefined;
  readonly others: readonly InputFile[];
}

/**
 * Gives each imported file a path next to the pasted output, so that the analysis joins them into one cluster. Returns
 * `origins`, which pairs each imported file with its source, and `notes` about omitted plan sections.
 */
function assignPaths(importedFiles: readonly InputFile[], { firstPasted, pasted, plan, others }: UserFiles) {
  const sourceOf = (has: (part: Inventory) => unknown) => pasted.find(({ parts }) => parts.some(has))?.file;
  const mainSource =
    sourceOf(({ nodes }) => nodes?.length) ?? sourceOf(({ dumps }) => dumps?.length) ?? firstPasted.file;
  // A TiUP cluster takes its name from its file, so the file is named after the cluster.
  const name =
    pasted.flatMap(({ parts }) => parts.flatMap((part) => part.name ?? []))[0] ??
    mainSource.path.replace(/^.*\/|\.[^./]*$/g, '');
  const preferredPath = resolvePath(mainSource.path, `${/^\w[\w-]*$/.test(name) ? name : 'pasted'}.yaml`);
  // If one of the user's files already has that path, use the extension `.yml`.
  const topologyPath = others.some(({ path }) => path === preferredPath)
    ? preferredPath.replace(/yaml$/, 'yml')
    : preferredPath;
  const savedDumps = others.filter(({ state }) => state);
  const origins: FileOrigin[] = [];
  const notes = [];
  // `governed` lists the settings files that apply to a file. An imported file inherits them from its source.
  const add = (path: string, text: string, source: InputFile, extraFields: Partial<FileOrigin> = {}) =>
    origins.push({ file: { path, text, governed: source.governed ?? [] }, source, ...extraFields });
  for (const { path, text } of importedFiles) {
    const kind = kindByName(path);
    if (path === 'topology.yaml') add(topologyPath, text + pasteMark, mainSource);
    else if (path === 'topology.plan.yaml' && plan !== undefined) {
      const joined = joinPlans(plan.text, text);
      add(planPath(topologyPath), joined.text, plan);
      notes.push(
        ...joined.leftOut.map((key) => message(messages.sectionNotMerged, { key, path: plan.path })),
      );
    } else if (path === 'topology.plan.yaml') {
      add(planPath(topologyPath), text, sourceOf(hasSchema) ?? mainSource, { keepsName: true });
    } else if (path === policiesPath) {
      const source = pasted.find(({ file }) =>
        /(?:CREATE|ALTER)\s+PLACEMENT|SET\s+TIFLASH/i.test(file.text),
      )?.file;
      add(topologyPath.replace(/ya?ml$/, policiesPath), text, source ?? sourceOf(hasSchema) ?? mainSource);
    } else if (isEarlierListName(path)) {
      origins.push(
        earlierList({ path, text }, pastedDumpPath('stores', topologyPath, savedDumps) ?? '', mainSource),
      );
    } else if (kind !== undefined) {
      const dumpPath = pastedDumpPath(kind, topologyPath, savedDumps);
      if (dumpPath === undefined) continue;
      const source = sourceOf(({ dumps }) => dumps?.some((dump) => dump.kind === kind)) ?? mainSource;
      origins.push({ file: { path: dumpPath, text, state: true, governed: source.governed ?? [] }, source });
    }
  }
  return { origins, notes };
}

/** Adds the imported sections that the user's plan lacks. They go at the end, so the user's lines keep their numbers. */
function joinPlans(userPlan: string, imported: string): { text: string; leftOut: readonly string[] } {
  const parse = (text: string) => parseFile('topology.plan.yaml', text);
  const sectionsOf = (text: string) => asMap(parse(text).documents[0]?.root)?.pairs ?? [];
  const userKeys = new Set(sectionsOf(userPlan).map(({ key }) => key.text));
  const sections = sectionsOf(imported).filter(({ value }) => value !== undefined);
  const added = sections.filter(({ key }) => !userKeys.has(key.text));
  const text = [
    userPlan,
    ...added.map((pair) => imported.slice(absolute(pair).from, absolute(pair).to)),
    '',
  ].join('\n');
  // Appending fails if the user's plan is a flow map in braces.
  const isAppended =
    sectionsOf(text).length === userKeys.size + added.length && parse(text).problems.length === 0;
  const leftOut = sections.filter((pair) => !isAppended || !added.includes(pair)).map(({ key }) => key.text);
  return { text: isAppended ? text : userPlan, leftOut };
}
