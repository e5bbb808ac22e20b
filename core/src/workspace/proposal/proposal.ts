/**
 * Defines a proposal: today's cluster beside the same cluster with changes. The changes may come from a scale-out file,
 * a second topology, a remedy or the controls of *What if*. A proposal works on copies of the files.
 */

import { remembered } from '../../base/collections/remembered';
import { message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { changeBetween, type FileChange } from '../../base/text/edit/checked-edits';
import type { Edit } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { baseOf } from '../../input/cluster/described-in';
import { standInsOf } from '../../input/cluster/stand-ins';
import { withFormerSubnets } from '../../input/cluster/subnets';
import { type Description, describeCluster } from '../../model/description/describe';
import { type Difference, differenceOf } from '../../model/difference/difference';
import { changedFiles, type InputFile } from '../files';
import { filesAbout, overlaySources, supportingFiles } from '../files-about';
import { outgrowsNodes } from '../kubectl/grown-pools';
import { checkedChanges, inWrittenFiles } from '../kustomize/written-changes';
import { borrowedPlanPath, type PlannedCluster, planPath, withFullLevel } from '../plans';
import { type AnalysedFile, openWorkspace, type Workspace, type WorkspaceOptions } from '../workspace';
import { asProposed, todayUnder, withBorrowedPlan } from './inherit';
import type { Note } from './note';
import { withoutNewPodsMissing, withTodaysPodLocations } from './pod-locations';
import { proposedPlan, withChangedData } from './proposed-plan';

const clusterLost = tr('With this value the files would no longer describe a whole cluster.');
const moreNodes = tr(
  'Today’s Nodes may have no room for all these Pods. The figures assume more or larger Nodes in the same pools, so add those first.',
);

/** A cluster with its plan, and the workspace of its files. */
export interface OpenedCluster extends PlannedCluster {
  readonly workspace: Workspace;
}

/** Returns the description of a cluster with its plan. */
export function descriptionOf({ cluster, plan }: PlannedCluster): Description {
  return describeCluster(cluster, plan);
}

/** How new machines get their addresses. */
export interface Addressing {
  /** The addresses of all machines in the workspace. A new node never uses one of them. */
  readonly usedAddresses: readonly string[];
  /** The default is `stand-ins`. With `examples`, the addresses continue those of the present machines. */
  readonly newAddresses?: 'stand-ins' | 'examples';
}

/** The fields of `OpenedCluster` are those of the proposed cluster, so every command can answer for it. */
export interface Proposal extends OpenedCluster, Addressing {
  /** The cluster as it is deployed. Before any change, it equals the proposed cluster. */
  readonly today: OpenedCluster;
  /** The files of the proposed cluster. */
  readonly files: readonly InputFile[];
  /** What the user has set outside the files, such as the version. It applies each time the files are read. */
  readonly options: WorkspaceOptions;
  /** The edits of the files so far, in the order in which they were made. */
  readonly changes: readonly FileChange[];
  /** Notes for the user on the side effects of those edits. */
  readonly notes: readonly Note[];
  /** What the edits had to assume. Another reading would give another cluster. */
  readonly caveats?: readonly Note[];
  /** Set after a layout: the location label of its zones, on which each machine needs a place. */
  readonly siteLevel?: string;
  /** The machines whose places an edit has stated, by address, each with the levels of that edit. */
  readonly placedLevels?: ReadonlyMap<string, readonly string[]>;
  /** True if TiKV has new hardware, but still the price of the old one. */
  readonly hasOldPrice?: true;
  /** True if the dump of the stores was left out, and the plan has what it measured. */
  readonly lacksDumps?: true;
}

/** Returns a cluster of a workspace as a proposal without edits. Today's cluster is its base, or else the cluster itself. */
export function proposalOf(workspace: Workspace, cluster: Cluster): Proposal {
  const { version, tiupName, base } = cluster;
  const today = baseOf(cluster, workspace.clusters) ?? cluster;
  return {
    workspace,
    cluster,
    plan: workspace.plans.get(cluster),
    today: { workspace, cluster: today, plan: workspace.plans.get(today) },
    files: filesToReopen(cluster, workspace),
    options: {
      clusterName: tiupName,
      defaultBase: base,
      today: workspace.agedTo,
      keepsScaleOutsApart: cluster.parts === undefined,
      // The origin `setting` means that a flag or an editor setting gave the version.
      ...(version.origin === 'setting' && { clusterVersion: version.value }),
    },
    usedAddresses: workspace.clusters.flatMap(({ instances }) =>
      instances.flatMap(({ host }) => host?.value ?? []),
    ),
    changes: [],
    notes: [],
  };
}

/**
 * Returns the proposal to change `today` to `stated`, another version of that cluster from other files. It takes no
 * edits, because its files alone lack what it has taken over from today.
 */
export function proposalBetween(today: OpenedCluster, stated: OpenedCluster): Proposal {
  const written = stated.cluster.proposed?.written ?? stated.cluster;
  const joinedPlan = proposedPlan(today.plan, stated.plan, written);
  const plan = joinedPlan && withFullLevel(joinedPlan, written);
  const borrowsPlan = stated.plan === undefined && plan !== undefined;
  const cluster = asProposed(today, {
    cluster: borrowsPlan ? withBorrowedPlan(written, plan) : written,
    plan,
  });
  const { files } = stated.workspace;
  const workspace: Workspace = {
    ...withCluster(stated.workspace, stated.cluster, {
      cluster,
      plan: plan && withChangedData(plan, cluster),
    }),
    // With the file of a borrowed plan, the errors in that plan count for the proposal too.
    files: [
      ...files,
      ...today.workspace.files.filter(
        ({ path }) => borrowsPlan && path === plan.path && files.every((own) => own.path !== path),
      ),
    ],
  };
  return { ...proposalOf(workspace, cluster), today };
}

/** Returns what the proposal changes in today's cluster. */
export const differenceIn = remembered(
  ({ today, cluster, plan }: Proposal): Difference =>
    differenceOf(
      todayUnder(today, plan).cluster,
      cluster.proposed?.written ?? cluster.running?.written ?? cluster,
    ),
);

/** Returns the proposal as the new starting point: its proposed cluster counts as today's. */
export function asToday(proposal: Proposal): Proposal {
  const { workspace, cluster, plan } = proposal;
  return { ...proposal, today: { workspace, cluster, plan } };
}

/** Returns the files that must be read again after an edit. They include the cluster's plan, even if it is still empty. */
export function filesToReopen(cluster: Cluster, workspace: Workspace): readonly InputFile[] {
  const files = workspace.files
    .filter(({ history, rendering }) => !rendering && (!history || history === 'list'))
    .map(toInputFile);
  // A cluster has `tenants` if other clusters share its machines. Those clusters and a base have files of their own.
  if (cluster.tenants !== undefined || cluster.base !== undefined) return files;
  const paths = new Set([
    ...filesAbout(cluster, workspace),
    ...supportingFiles(cluster, workspace).map(({ path }) => path),
    ...overlaySources(cluster, workspace),
    planPath(cluster.path),
    ...workspace.settings.keys(),
  ]);
  return files.filter(({ path }) => paths.has(path));
}

/**
 * Converts an analysed file back to the input that it was read from. In the result:
 * - `governed` lists the settings files that apply.
 * - `whole` is the complete text, if `text` is only its beginning.
 * - `state` is true for a dump.
 * - `companion` is true for a file that is read only because another file needs it.
 */
function toInputFile({
  path,
  parsed: { text, whole },
  state,
  pasted,
  isAmbiguous,
  triesQps,
  companion,
  governed,
  inFolder,
  inSubfolder,
  history,
}: AnalysedFile): InputFile {
  return {
    path,
    text,
    governed,
    ...(whole && { whole }),
    ...(state && { state }),
    ...(pasted && { pasted }),
    ...(isAmbiguous && { isAmbiguous }),
    ...(triesQps && { triesQps }),
    ...(companion && { companion }),
    ...(inFolder && { inFolder }),
    ...(inSubfolder && { inSubfolder }),
    ...(history && { isKeptHistory: true }),
  };
}

/** Returns the text of a file, or an empty text if the file does not exist. */
export function textIn(files: readonly InputFile[], path: string): string {
  return files.find((file) => file.path === path)?.text ?? '';
}

/** Returns the changes that edits make to the proposal's files. Refuses edits that would damage a file. */
export function changesOf({ workspace }: Proposal, edits: readonly Edit[]): Result<readonly FileChange[]> {
  return checkedChanges(edits, workspace.files);
}

/** Returns the proposal after more changes to its files. Refuses if the files then no longer contain its cluster. */
export function withChanges(proposal: Proposal, wanted: readonly FileChange[]): Result<Proposal> {
  const written = inWrittenFiles(wanted, proposal.workspace.files);
  if (!written.ok) return written;
  const changes = withOwnPlan(proposal, written.result);
  const files = changes.reduce((edited, change) => changedFiles(edited, [change]), proposal.files);
  const after = reopened(proposal, files, proposal.workspace.files);
  return after === undefined
    ? refused(clusterLost)
    : { ok: true, result: { ...after, changes: [...proposal.changes, ...changes] } };
}

/** An overlay that has its base's plan file gets a changed copy of it, because no edit for one overlay changes a base. */
export function withOwnPlan({ cluster, plan }: PlannedCluster, changes: readonly FileChange[]): FileChange[] {
  const borrowed = borrowedPlanPath({ cluster, plan });
  const last = changes.findLast(({ path }) => path === borrowed);
  const others = changes.filter(({ path }) => path !== borrowed);
  return last ? [...others, changeBetween(planPath(cluster.path), '', last.after)] : others;
}

/**
 * Returns the proposal after reading `files`, or undefined if they no longer contain its cluster. Reuses a file of
 * `parsedBefore` only if its text is unchanged. An edited file is parsed from scratch, because an incremental parse
 * would modify the old parse result, which the earlier proposal still uses.
 */
export function reopened(
  proposal: Proposal,
  files: readonly InputFile[],
  parsedBefore: readonly AnalysedFile[],
): Proposal | undefined {
  const unchanged = parsedBefore.filter(({ path, parsed }) => parsed.text === textIn(files, path));
  const workspace = openWorkspace(files, proposal.options, { ...proposal.workspace, files: unchanged });
  const read = workspace.clusters.find(
    ({ path, name }) => path === proposal.cluster.path && name === proposal.cluster.name,
  );
  if (read === undefined) return undefined;
  if (!proposal.options.growsPools && outgrowsNodes(read, proposal.today.cluster)) {
    const options = { ...proposal.options, growsPools: true };
    const note = message(moreNodes);
    return reopened(
      {
        ...proposal,
        options,
        notes: [...proposal.notes, note],
        caveats: [...(proposal.caveats ?? []), note],
      },
      files,
      workspace.files,
    );
  }
  // The plan cannot state the other files of each store, or two sizes of one disk, and a Pod's Node would soon be outdated
  // there. So those stay with the proposal.
  const plan = workspace.plans.get(read);
  const { otherBytes, writtenDisks } = proposal.cluster;
  const kept =
    proposal.lacksDumps && otherBytes && writtenDisks
      ? { ...withTodaysPodLocations(read, proposal.cluster, plan?.sites ?? []), otherBytes, writtenDisks }
      : read;
  const edited = withoutNewPodsMissing(kept, proposal.today.cluster);
  const located = withFormerSubnets(edited, proposal.today.cluster);
  const todays = standInsOf(proposal.today.cluster);
  const proposedMachines = new Set(standInsOf(read).filter((address) => !todays.includes(address)));
  const planned = {
    cluster: proposedMachines.size > 0 ? { ...located, proposedMachines } : located,
    plan,
  };
  return {
    ...proposal,
    ...planned,
    files,
    workspace: planned.cluster === read ? workspace : withCluster(workspace, read, planned),
  };
}

/** Returns the workspace with a cluster and its plan in the place of `old`. */
export function withCluster(
  workspace: Workspace,
  old: Cluster,
  { cluster, plan }: PlannedCluster,
): Workspace {
  const { clusters, plans } = workspace;
  return {
    ...workspace,
    clusters: clusters.map((one) => (one === old ? cluster : one)),
    plans: plan === undefined ? plans : new Map(plans).set(cluster, plan),
  };
}
