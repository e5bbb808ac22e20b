/**
 * Finds the pending order: what the files have and the deployed cluster lacks. Writing nodes into a topology does not
 * buy them, so the purchase request asks for them until they are deployed.
 */

import { lacksCapacity } from '../answers/conditions/shortage';
import { boughtIn } from '../answers/size/prices/purchases';
import { quickSize } from '../answers/size/quick-size';
import { withFields } from '../base/collections/lazy-fields';
import { groupBy } from '../base/collections/maps';
import { sum } from '../base/collections/sum';
import { roleName } from '../base/facts/roles';
import { type Message, message, tr, verbatim } from '../base/messages/message';
import { asClause, listOf } from '../base/messages/punctuation';
import { rendered } from '../base/messages/rendered';
import type { Result } from '../base/result';
import type { Steps } from '../base/steps';
import { changeBetween } from '../base/text/edit/checked-edits';
import { copyInFlow } from '../base/text/edit/copy-yaml';
import { withTotalsOf } from '../generate/what-if/rewrite';
import { planPath } from '../input/formats/plan/edit';
import { type PlanEntry, planNodeAt, withPlanEntries } from '../input/formats/plan/entries';
import { describeCluster } from '../model/description/describe';
import { isNewCluster } from '../model/description/new-cluster';
import type { Remedy, RemedyKind } from '../model/results/remedy';
import type { PurchasePlan } from '../model/results/size/purchase-plan';
import type { SizeResult } from '../model/results/size-result';
import { componentOf, countedName, machineOf } from '../model/sizing/components';
import type { InputFile } from '../workspace/files';
import {
  differenceIn,
  type OpenedCluster,
  type Proposal,
  proposalOf,
  textIn,
  withChanges,
} from '../workspace/proposal/proposal';
import { openToday, proposalFor } from './open-proposal';
import { findingRemedies, sizeAnswer } from './size';
import { effectOf, type RemedyOptions } from './what-if/effect';
import { type TriedRemedy, titleOf } from './what-if/remedy-search';

const messages = {
  add: tr('add {nodes}'),
  some: tr('{more} {name}'),
  upgrade: tr('buy larger hardware for {names}'),
  staysShort: tr('This purchase does not end every shortage: {reason}.'),
};

/** The files of the deployed cluster. `isFromDumps` is true if they are the present files with other dumps. */
export interface DeployedVersion {
  readonly files: readonly InputFile[];
  readonly isFromDumps?: boolean;
}

/** An order as the remedy for the deployed cluster, with the answer of `size` for that cluster. */
export interface PendingOrder {
  readonly size: SizeResult;
  readonly remedy: Remedy;
  /** The whole order with each option of the files, if they are still short. That of the chosen option is `remedy`. */
  readonly byOption: PurchasePlan['wholeOrders'];
  /** The deployed cluster under the present load. */
  readonly today: OpenedCluster;
  /** The remedy of the deployed cluster that buys the same, or else the cluster after the order. */
  readonly outcome: TriedRemedy | OpenedCluster;
}

/**
 * Returns the proposal to change the deployed cluster to that of `files`, or undefined if it buys nothing. Without a
 * usable deployed version, only a scale-out file or a second topology is such a proposal.
 */
export function pendingProposal(
  files: Proposal,
  deployed: DeployedVersion | undefined,
): Proposal | undefined {
  // A new cluster requests all its machines anyway.
  if (isNewCluster(describeCluster(files.cluster, files.plan))) return undefined;
  const dumps = deployed?.files.some(({ state }) => state) ? [] : files.files.filter(({ state }) => state);
  const opened = deployed && openDeployed([...deployed.files, ...dumps], files);
  const { workspace, cluster } = opened?.ok ? opened.result : files;
  const { today } = proposalOf(workspace, cluster);
  if (today.cluster === files.cluster) return undefined;
  const proposal = proposalFor(today, files, deployed?.isFromDumps);
  if (!proposal.ok) return undefined;
  const { ids, upgrades } = boughtIn(proposal.result);
  return ids.size + upgrades.length > 0 ? proposal.result : undefined;
}

/**
 * Returns the pending order, or undefined if there is none. If the cluster of `files` is still short, the order includes
 * its remedy of the given `kind`. An order that equals a remedy of the deployed cluster is that remedy, so the request
 * reads the same before and after *Apply*.
 */
export function* pendingOrder(
  files: Proposal,
  deployed: DeployedVersion | undefined,
  kind: RemedyKind | undefined,
  options: RemedyOptions,
): Steps<PendingOrder | undefined> {
  const pending = pendingProposal(files, deployed);
  if (pending === undefined) return undefined;
  const today = underPresentLoad(pending, files);
  const found = yield* findingRemedies(today, options);
  const sized = sizeAnswer(today, options, found);
  if (!sized.ok) return undefined;
  yield;
  const orderOf = (whole: Proposal, option?: Remedy) => {
    const after = quickSize(describeCluster(whole.cluster, whole.plan), options);
    const { outcome } = after;
    const isShort = lacksCapacity(outcome);
    const start = deployed?.isFromDumps ? whole.today : today;
    const hasUpgrades = boughtIn(whole).upgrades.length > 0;
    const effect = effectOf(
      { ...whole, today: start },
      sized.result,
      after,
      options,
      hasUpgrades ? undefined : describeCluster(start.cluster, start.plan),
    );
    const isDecision = option?.kind === 'setting' || option?.kind === 'objective';
    // Only an option's own title names a setting or a size. Its nodes are counted together with the pending ones.
    const hasOwnTitle = option && (isDecision || boughtIn(whole).ids.size === boughtIn(pending).ids.size);
    const order = rendered<Remedy>(
      {
        kind: hasUpgrades ? 'machines' : 'nodes',
        title: titleOf(
          hasOwnTitle ? [...clausesOf(pending), message(verbatim(asClause(option.title)))] : clausesOf(whole),
        ),
        changes: [],
        remains: [],
        drawback: isShort ? message(messages.staysShort, { reason: outcome.headline }) : '',
        ...effect,
        ...(isShort && { until: '' }),
      },
      options.language,
    );
    // A remedy may spread equal nodes over several dates.
    const itemsOf = ({ purchases }: Remedy) =>
      [...groupBy(purchases, ({ item }) => item)]
        .map(([item, lines]) => `${sum(lines.map(({ count }) => count))} ${item}`)
        .join();
    const isSame = ({ remedy }: TriedRemedy) =>
      itemsOf(remedy) === itemsOf(order) && (!isDecision || remedy.kind === option.kind);
    const same = isShort ? undefined : found.tried.find(isSame);
    return { remedy: same?.remedy ?? order, outcome: same ?? whole };
  };
  const orders = new Map<RemedyKind, ReturnType<typeof orderOf>>();
  const { remedied, recommended } = yield* withRemedies(pending, files, options);
  for (const { option, whole } of remedied) {
    orders.set(option.kind, orderOf(whole, option));
    yield;
  }
  // An option that is already applied is gone, but the files may still need its later orders.
  const chosen = kind && orders.has(kind) ? kind : recommended;
  return {
    size: withFields(sized.result, { cluster: files.cluster.name }),
    today,
    byOption: Object.fromEntries([...orders].map(([option, { remedy }]) => [option, remedy])),
    ...((chosen && orders.get(chosen)) || orderOf(pending)),
  };
}

/** Returns what a proposal buys, as clauses such as `add 3 TiKV`. */
function clausesOf(proposal: Proposal): Message[] {
  const { ids, upgrades } = boughtIn(proposal);
  const names = [...new Set(upgrades.map(({ instance }) => roleName(instance.role)))];
  const added = groupBy(
    proposal.cluster.instances.filter(({ id }) => ids.has(id)),
    componentOf,
  );
  const nodes = [...added].flatMap(([component, { length }]) =>
    component ? message(messages.some, { more: length, name: countedName(component, length) }) : [],
  );
  return [
    ...(names.length > 0 ? [message(messages.upgrade, { names: listOf(names) })] : []),
    ...(nodes.length > 0 ? [message(messages.add, { nodes: listOf(nodes) })] : []),
  ];
}

/** Returns the pending proposal with each remedy of its cluster. There is none if that cluster is enough. */
function* withRemedies(pending: Proposal, files: Proposal, options: RemedyOptions) {
  const size = quickSize(describeCluster(pending.cluster, pending.plan), options);
  if (!lacksCapacity(size.outcome)) return { remedied: [], recommended: null };
  // The remedies are tried on the files alone, which must therefore say on which nodes the measurements were made.
  const recorded = withTotalsOf(pending, { ok: true, result: files });
  const start = recorded.ok ? recorded.result : files;
  const found = yield* findingRemedies(start, options);
  const remedied = found.tried.flatMap(({ remedy: option, proposal }) => {
    const whole = proposalFor(pending.today, proposal);
    return whole.ok ? { option, whole: whole.result } : [];
  });
  return { remedied, recommended: found.recommended };
}

/**
 * Returns the deployed topology with the plan of `files`, whose workload and prices may be newer. That plan gets the
 * deployed machines back.
 */
export function underPresentLoad(pending: Proposal, files: Proposal): Proposal {
  const { workspace, cluster, plan } = pending.today;
  const deployed = proposalOf(
    workspace,
    workspace.clusters.find(({ path, name }) => path === cluster.path && name === cluster.name) ?? cluster,
  );
  if (files.plan === undefined) return deployed;
  const asDeployed = (...path: string[]): PlanEntry => {
    const node = planNodeAt(plan?.root, path);
    return { path, yaml: node === undefined ? '' : copyInFlow(node) };
  };
  const machines = new Set(cluster.instances.map(machineOf));
  const changed = new Set(
    differenceIn(pending).hardware.flatMap(({ instance, isOfPod }) => (isOfPod ? [] : machineOf(instance))),
  );
  const entries = [
    ...(changed.size > 0 ? [asDeployed('hardware')] : []),
    ...[...new Set([...files.plan.hosts.keys(), ...(plan?.hosts.keys() ?? [])])].flatMap((host) => {
      if (!files.plan?.hosts.has(host)) return machines.has(host) ? asDeployed('hosts', host) : [];
      if (!machines.has(host)) return { path: ['hosts', host], yaml: '' };
      return changed.has(host)
        ? ['type', 'cpu', 'memory', 'disk', 'disks'].map((key) => asDeployed('hosts', host, key))
        : [];
    }),
  ];
  const path = plan?.path ?? planPath(cluster.path);
  // The plan of a scale-out file is only a part.
  const isPart = files.cluster.kind === 'tiup-scale-out' && files.plan.path !== path;
  const text = withPlanEntries(
    path,
    textIn(isPart ? deployed.files : files.files, isPart ? path : files.plan.path),
    entries,
  );
  const edited = text.ok
    ? withChanges(deployed, [changeBetween(path, textIn(deployed.files, path), text.result)])
    : text;
  return edited.ok ? edited.result : deployed;
}

/** Opens the deployed version of a cluster. Its files may describe several clusters. */
function openDeployed(deployed: readonly InputFile[], { cluster, options }: Proposal): Result<OpenedCluster> {
  const only = openToday(deployed, { ...options, language: 'en' });
  return only.ok ? only : openToday(deployed, { ...options, language: 'en', cluster: cluster.name });
}
