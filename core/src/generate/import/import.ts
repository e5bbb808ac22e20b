/** Implements `import`: turns pasted output, a schema or a running cluster into a topology, its plan and its state. */

import { roleName } from '../../base/facts/roles';
import { type Language, type Message, message, render, tr, translate } from '../../base/messages/message';
import { listOf } from '../../base/messages/punctuation';
import { rendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import { holdsClusters } from '../../input/cluster/described-in';
import { isDownState, stateOfWord } from '../../input/cluster/shown';
import { insteadOf } from '../../input/import/instead';
import type { ImportedDump, Inventory } from '../../input/import/inventory';
import { readOtherSql, readPasted } from '../../input/import/read';
import { schemaOf } from '../../input/import/schema/schema';
import type { ImportResult } from '../../model/results/import-result';
import { trouble, verdictOf } from '../../model/results/verdict';
import type { InputFile } from '../../workspace/files';
import { analyseFile } from '../../workspace/workspace';
import { type Dumped, dumpPath, fromDump } from './from-dumps';
import { kubernetesFile } from './kubernetes-file';
import { type Found, isGone, merge } from './merge';
import { unmergedKinds } from './merged-dumps';
import { missingIn } from './missing';
import { planFile } from './plan';
import { namePods } from './pods';
import { policiesFiles } from './policies-file';
import { withoutPasswords } from './secrets';
import { tiupFile } from './tiup-file';
import { hotKeyWarnings } from './workload';

const messages = {
  unknown: tr(
    '{path} is of no known kind. `import` reads tiup cluster display, pd-ctl, kubectl get of Pods and Nodes, the tables of information_schema, and CREATE TABLE.',
  ),
  located: tr('{where}: {problem}'),
  nothing: tr(
    'There is no node and no table in {sources}. Add the output of `tiup cluster display`, `pd-ctl store` or `kubectl get pods -o wide`.',
  ),
  several: tr('The files are of different clusters: {names}. Import one at a time.'),
  twice: tr('There are several dumps for {path}. The first is used.'),
  down: tr('These nodes are down, and every answer counts them as down: {nodes}.'),
  count: tr('{count} {name}'),
  table: tr('1 table'),
  tables: tr('{count} tables'),
  found: tr('Imported {what}'),
  nodes: tr('Imported {count} nodes'),
  measured: tr('Imported {count} measured values'),
  topology: tr(
    '{path} describes a cluster already, and needs no import. Run `regionwise check {path}` or `regionwise survive {path}`.',
  ),
  plan: tr(
    '{path} is a plan, and needs no import. Put it beside its topology, or run `regionwise design {path}`.',
  ),
};

export interface ImportOptions {
  readonly language: Language;
  /** The facts that were read from a running cluster. They take priority over the files. */
  readonly parts?: readonly Inventory[];
  /** The facts of an earlier import. The files take priority over them. */
  readonly earlier?: readonly Inventory[];
  /** The names of the sources of `parts`. They and the date `today` are written into comments in the plan. */
  readonly sources?: readonly string[];
  readonly today?: string | undefined;
}

export interface Imported {
  readonly result: ImportResult;
  /** The written files, with paths relative to one folder. */
  readonly files: readonly { readonly path: string; readonly text: ImportedDump['text'] }[];
}

/**
 * Imports the files. Refuses a file that is truncated or of no known kind, because a partial cluster would give wrong
 * answers.
 */
export function importFiles(files: readonly InputFile[], options: ImportOptions): Result<Imported> {
  const { language, today } = options;
  const parts: Dumped[] = [];
  const sources = [
    ...(options.parts === undefined
      ? []
      : [{ path: options.sources?.join(', ') ?? 'PD', read: { ok: true, result: options.parts } as const }]),
    ...files.map(({ path, text }) => ({ path, read: readPasted(text) ?? readOtherSql(path, text) })),
    ...(options.earlier ? [{ path: '', read: { ok: true, result: options.earlier } as const }] : []),
  ];
  const allDumps = sources.flatMap(({ read }) =>
    read?.ok ? read.result.flatMap(({ dumps = [] }) => dumps) : [],
  );
  const isBest = ({ kind, isDerived }: ImportedDump) =>
    !isDerived || allDumps.every((other) => other.kind !== kind || other.isDerived);
  for (const { path, read } of sources) {
    const refuse = (problem: Message, line?: number) =>
      ({
        ok: false,
        problem: message(messages.located, { where: line === undefined ? path : `${path}:${line}`, problem }),
      }) as const;
    if (read === undefined) {
      const file = files.find((one) => one.path === path);
      return { ok: false, problem: (file && whyNotImported(file)) ?? message(messages.unknown, { path }) };
    }
    if (!read.ok) return refuse(read.problem, read.line);
    const own = read.result.map((part) => ({
      ...part,
      dumps: (part.dumps ?? []).filter(isBest).map(withoutPasswords),
    }));
    const dumped = own.flatMap(({ dumps = [] }) => dumps.map(fromDump));
    const problem = dumped.find((one) => one.problem !== undefined)?.problem;
    if (problem !== undefined) return refuse(problem);
    parts.push(...own, ...dumped);
  }
  const pods = namePods(parts);
  if (pods.problem !== undefined) return { ok: false, problem: pods.problem };
  // Several TidbClusters may be one cluster.
  const ofPods = parts.find(({ namespace }) => namespace !== undefined);
  const names = new Set(
    parts.flatMap(({ name, namespace }) => (namespace === undefined ? name : ofPods?.name) ?? []),
  );
  if (names.size > 1)
    return { ok: false, problem: message(messages.several, { names: [...names].join(', ') }) };
  const schema = schemaOf(sources.map(({ path, read }) => ({ path, parts: read?.ok ? read.result : [] })));
  const found = merge(parts, schema);
  const paths = sources.map(({ path }) => path.split('/').at(-1) || path).filter(Boolean);
  if (found.nodes.length + found.tables.length + found.measured.length === 0)
    return { ok: false, problem: message(messages.nothing, { sources: paths.join(', ') }) };
  const hasNodes = found.nodes.some((node) => !isGone(node));
  const written = [
    ...(hasNodes
      ? [
          {
            path: 'topology.yaml',
            text: (found.namespace === undefined ? tiupFile : kubernetesFile)(found, language),
          },
        ]
      : []),
    {
      path: 'topology.plan.yaml',
      text: planFile(found, [...paths, ...(today === undefined ? [] : [today])].join(', '), language),
    },
    ...policiesFiles(schema, language),
    ...found.dumps.map(({ kind, text }) => ({ path: dumpPath(kind), text })),
  ];
  const result = resultOf(found, [...pods.warnings, ...warningsOf(parts, found)], language);
  return {
    ok: true,
    result: { result: { ...result, files: written.map(({ path }) => path) }, files: written },
  };
}

function warningsOf(parts: readonly Inventory[], { nodes, tables, schema }: Found): Message[] {
  const down = nodes.filter(({ state }) => isDownState(stateOfWord(state)));
  const twice = unmergedKinds(parts.flatMap((part) => part.dumps ?? []));
  return [
    ...parts.flatMap(({ warnings = [] }) => warnings),
    ...twice.map((kind) => message(messages.twice, { path: dumpPath(kind) })),
    ...(down.length === 0
      ? []
      : [
          message(messages.down, {
            nodes: down.map(({ address, state }) => `${address} (${state})`).join(', '),
          }),
        ]),
    ...schema.warnings,
    ...hotKeyWarnings(tables),
  ];
}

function resultOf(
  found: Found,
  warnings: readonly Message[],
  language: Language,
): Omit<ImportResult, 'files'> {
  const { nodes, tables, version, measured } = found;
  const counts = [
    ...['tikv', 'tiflash', 'tidb', 'pd'].flatMap((role) => {
      const { length: count } = nodes.filter((node) => node.component === role && !isGone(node));
      return count === 0 ? [] : message(messages.count, { count, name: roleName(role) });
    }),
    ...(tables.length === 0
      ? []
      : [message(tables.length === 1 ? messages.table : messages.tables, { count: tables.length })]),
  ];
  const what = listOf(counts);
  const headline =
    counts.length > 0
      ? message(messages.found, { what })
      : message(nodes.length > 0 ? messages.nodes : messages.measured, {
          count: nodes.length || measured.length,
        });
  return {
    schema: 'regionwise/import/1',
    outcome: rendered(
      verdictOf(
        [{ what: 'sources', trouble: warnings.length > 0 ? trouble('warning', headline) : undefined }],
        [headline],
      ),
      language,
    ),
    ...(found.name !== undefined && { name: found.name }),
    ...(version !== undefined && { version }),
    nodes: nodes.map(({ component, address, labels = {}, state }) => ({
      component,
      address,
      ...(Object.keys(labels).length > 0 && { labels }),
      ...(state !== undefined && { state }),
    })),
    tables: tables.map(({ countedBy: _, ...table }) => table),
    measured: measured.map(({ key, value, source }) => ({ key, value, source: render(source, language) })),
    missing: missingIn(found).map(({ what: lacks, how, command }) => ({
      what: translate(lacks, language),
      how: translate(how, language),
      command,
    })),
    warnings: warnings.map((one) => render(one, language)),
  };
}

/** The number of characters that is enough to recognise a topology. */
const headLength = 65_536;

/** Returns why a known kind of file is not imported, or undefined if Regionwise does not recognise the file. */
function whyNotImported({ path, text }: InputFile): Message | undefined {
  const head = text.slice(0, headLength);
  const { kind } = analyseFile(path, head).read;
  if (holdsClusters(kind)) return message(messages.topology, { path });
  return kind === 'plan' ? message(messages.plan, { path }) : insteadOf(path, head);
}
