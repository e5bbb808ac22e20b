/** Copies the files of a cluster for a folder of its own. They keep their paths relative to one another. */

import { applyEdits } from '../../base/text/edit/edit';
import { savedPath } from '../../base/text/rendered-path';
import { baseOf, filesOf } from '../../input/cluster/described-in';
import { planPath } from '../../input/formats/plan/edit';
import { baseDirective, type InputFile } from '../../workspace/files';
import { supportingFiles } from '../../workspace/files-about';
import { isDumpName } from '../../workspace/neighbours';
import { commonFolder, nameOf, relativePath, resolvePath } from '../../workspace/paths';
import { clustersFor } from '../../workspace/placement';
import type { OpenedCluster } from '../../workspace/proposal/proposal';
import type { AnalysedFile } from '../../workspace/workspace';
import { directiveEdit } from './directives';

/**
 * Returns the topology, followed by the other manifests, the plan, the rules and the policies. That includes the files
 * which the cluster takes over from its base or from `today`. The topology gets the file name `name`. A scale-out file
 * keeps its name, and gets its base beside it.
 */
export function copiedFiles(opened: OpenedCluster, name: string, today?: OpenedCluster): InputFile[] {
  const { cluster, workspace, plan } = opened;
  const base = baseOf(cluster, workspace.clusters);
  const whole = (cluster.kind === 'tiup-scale-out' && base) || cluster;
  const filesAt = (...paths: (string | undefined)[]) =>
    paths.flatMap((path) => workspace.files.find((file) => file.path === path) ?? []);
  const { own, inherited } = placementFiles(opened, today);
  const ownFiles = [...filesAt(...filesOf(whole)), ...supportingFiles(whole, workspace), ...own];
  const root = commonFolder(ownFiles.map(({ path }) => path));
  const inheritedRoot = commonFolder(
    [base ?? today?.cluster ?? cluster, ...inherited].map(({ path }) => path),
  );
  const topology = resolvePath(pathWithin(root, whole.path), whole === cluster ? name : nameOf(whole.path));

  const newPaths = new Map<AnalysedFile, string>();
  const add = ([file]: readonly AnalysedFile[], path: string) => {
    if (file && !newPaths.has(file)) newPaths.set(file, freePath(path, [...newPaths.values()]));
  };
  if (whole !== cluster) {
    const part = freePath(resolvePath(topology, nameOf(cluster.path)), [topology]);
    add(filesAt(cluster.path), part);
    add(filesAt(workspace.plans.get(whole)?.path), planPath(topology));
    add(filesAt(plan?.path), planPath(part));
    for (const { path } of cluster.parts ?? [])
      add(filesAt(path), freePath(resolvePath(topology, nameOf(path)), [topology]));
  }
  add(filesAt(whole.path), topology);
  add(filesAt(plan?.path), planPath(topology));
  // Rules and policies that name no base count only beside their topology.
  for (const file of [...own, ...inherited])
    if (baseDirective(file.parsed) === undefined && !isDumpName(file.path))
      add([file], resolvePath(topology, nameOf(file.path)));
  for (const file of ownFiles) add([file], pathWithin(root, file.path));
  for (const file of inherited) add([file], pathWithin(inheritedRoot, file.path));

  // The folder has no earlier version of the cluster, so its whole topology has no base any more.
  const baseFor = (file: AnalysedFile, path: string) =>
    filesOf(whole).includes(file.path) ? undefined : relativePath(path, topology);
  return [...newPaths].map(([file, path]) => ({
    path,
    text: withBase(file, baseFor(file, path)),
    copyOf: file.rendering?.bases.at(-1) ?? file.path,
  }));
}

/** Returns the files of rules and policies that belong to the cluster itself, and those that it takes over. */
function placementFiles({ cluster, workspace }: OpenedCluster, today: OpenedCluster | undefined) {
  const { placement, tiflashStatements = [], assignments = [] } = cluster.proposed?.written ?? cluster;
  const { ruleFiles = [], policies = [], attachments = [] } = placement ?? {};
  const inForce = new Set<unknown>([
    ...ruleFiles,
    ...policies,
    ...attachments,
    ...tiflashStatements,
    ...assignments,
  ]);
  const isInForce = ({ read: { rules, sql } }: AnalysedFile) =>
    (sql ? [...sql.policies, ...sql.attachments, ...sql.tiflash, ...sql.assignments] : [rules]).some((one) =>
      inForce.has(one),
    );
  const isPlacement = ({ read, dump }: AnalysedFile) => !dump && (read.rules ?? read.sql) !== undefined;
  const own = workspace.files
    .filter(isPlacement)
    .filter((file) =>
      clustersFor(file, workspace).some((one) => one.path === cluster.path && one.name === cluster.name),
    );
  const inherited = [...workspace.files, ...(today?.workspace.files ?? [])].filter(
    (file) => isPlacement(file) && isInForce(file) && own.every(({ path }) => path !== file.path),
  );
  return { own, inherited };
}

/** Returns a path relative to `folder`. The result never leads out of that folder. */
function pathWithin(folder: string, path: string): string {
  return savedPath(path)
    .slice(folder.length)
    .replace(/^(?:\.\.\/|[a-z]:\/|\/)+/i, '');
}

/** Returns the path, with a number in its name if it is taken. Some disks ignore the case of letters. */
function freePath(path: string, taken: readonly string[]): string {
  const lowerCase = new Set(taken.map((one) => one.toLowerCase()));
  let free = path;
  for (let number = 2; lowerCase.has(free.toLowerCase()); number++)
    free = path.replace(/(?:\.[^./]*)?$/, `-${number}$&`);
  return free;
}

/** Returns the text of a file whose `base=` comment, if it has one, names `base` or is removed. */
function withBase({ parsed }: AnalysedFile, base: string | undefined): string {
  const stated = baseDirective(parsed)?.value;
  return stated === undefined || resolvePath('', stated) === base
    ? parsed.text
    : applyEdits(parsed.text, [directiveEdit(parsed, 'base', base)]);
}
