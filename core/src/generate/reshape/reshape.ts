/** Makes the edits of a cluster on the files of a proposal, and checks that they add no error. */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { quickErrorsOf } from '../../check/analyse';
import { loweredIsolation } from '../../edits/lower-isolation';
import { levelWord } from '../../model/results/names';
import { editNote } from '../../workspace/proposal/note';
import { descriptionOf, type Proposal, reopened } from '../../workspace/proposal/proposal';
import { withFormerNode } from '../../workspace/proposal/same-cluster';
import { unanswerable } from '../../workspace/unanswerable';
import { noSpareEdits } from '../what-if/no-spare';
import { ownedByTiUP } from '../what-if/refusals';
import { withoutDumps } from '../what-if/without-dumps';
import { add } from './add';
import type { ClusterEdit } from './cluster-edit';
import { layout } from './layout';
import { withFarTimeouts } from './layouts/settings';
import { renewingScript, withRenewedRules } from './leader-rules';
import { leaders } from './leaders';
import { endingImitation } from './levels';
import { link } from './link';
import { move } from './move';
import { place } from './place';
import { podZones } from './pod-zones';
import { racks } from './racks';
import { remove } from './remove';
import { removeCount } from './remove-count';
import { rename } from './rename';
import { replace } from './replace';
import { replicas } from './replicas';
import { set } from './set';
import { forwarding } from './settings/forwarding';
import { isolation } from './settings/isolation';
import { withoutStaleComments } from './stale-comments';
import { withoutStaleLinks } from './stale-links';
import { changed, type EditStep, inTurn } from './steps';
import { storesPerMachine } from './stores-per-machine';
import { firstTiflash } from './tiflash/first-nodes';
import { tiflashS3 } from './tiflash-s3';

const messages = {
  part: tr('This file describes only a part of a cluster. Edit its whole topology.'),
  manifest: tr(
    'A manifest has no single machines, so it cannot take this edit.<cli> It takes only `add`, `remove N`, `replicas`, `link`, `forwarding`, `isolation`, `set` and `layout three-zones`. For any other change, edit a copy and run `regionwise compare today/ wanted/`.</cli>',
  ),
  noHost: tr('An instance has no `host`. Correct that first<cli>: `regionwise check` shows the line</cli>.'),
  error: tr('{path} would get an error: {error}'),
  lowered: tr(
    'isolation-level is lowered to {value}, because there are fewer {level}s than replicas. Two replicas can then share one {level}.',
  ),
  cleared: tr('isolation-level is cleared, because no level has a failure domain for each replica.'),
};

/**
 * The errors that only say that a cluster is weaker than its plan asks. An edit may weaken a cluster, so they are no
 * reason to refuse it. The comparison shows them.
 */
export const weaknessCodes: readonly string[] = [
  'pd/machine-majority',
  'pd/single-member',
  'pd/zone-majority',
  'replicas/too-few-domains',
  'tidb/one-place',
];

/**
 * Returns the proposal from which the edits start. Dumps would override the edited files, so they are left out, and what
 * they measured goes into the plan. Today's cluster keeps them.
 */
export function editableProposal(proposal: Proposal): Result<Proposal> {
  const { cluster, workspace, today } = proposal;
  const problem =
    cluster.fragment || cluster.kind === 'tiup-scale-out'
      ? message(messages.part)
      : unanswerable(cluster, workspace);
  if (problem !== undefined) return { ok: false, problem };
  if (!proposal.files.some(({ state }) => state)) return { ok: true, result: proposal };
  const start = withoutDumps(proposal) ?? proposal;
  const options = {
    ...start.options,
    ...(cluster.version.origin === 'state' && { clusterVersion: cluster.version.value }),
  };
  const files = start.files.filter(({ state }) => !state);
  return {
    ok: true,
    result: { ...(reopened({ ...start, options }, files, start.workspace.files) ?? start), today },
  };
}

/** Returns why the cluster cannot take an edit of this kind at all, or undefined if it may. */
export function kindRefusal({ cluster }: Pick<Proposal, 'cluster'>, edit: ClusterEdit): Message | undefined {
  if (edit.kind === 'set' || edit.kind === 'link') return undefined;
  if (!cluster.kubernetes && cluster.instances.some(({ host }) => host === undefined))
    return message(messages.noHost);
  const fitsManifest =
    edit.kind === 'add' ||
    edit.kind === 'tiflash' ||
    edit.kind === 'remove-count' ||
    edit.kind === 'replicas' ||
    edit.kind === 'forwarding' ||
    edit.kind === 'isolation' ||
    (edit.kind === 'layout' && edit.name === 'three-zones');
  return cluster.kubernetes && !fitsManifest ? message(messages.manifest) : ownedByTiUP(cluster);
}

/**
 * Returns the proposal after an edit, with all that must go with it. `proposal` must come from `editableProposal`.
 * Refuses if the files cannot take the edit, or would get a new error. `language` is that of the comments in new files.
 */
export function withEdit(proposal: Proposal, edit: ClusterEdit, language: Language): Result<Proposal> {
  const problem = kindRefusal(proposal, edit);
  if (problem !== undefined) return { ok: false, problem };
  const setsIsolation = edit.kind === 'layout' || edit.kind === 'isolation';
  const after = inTurn(
    endingImitation((one) => made(one, edit)),
    withFittingIsolation,
    withRenewedRules,
    withFarTimeouts(proposal),
    withoutStaleComments(proposal),
    (one) => changed(one, setsIsolation ? noSpareEdits(proposal, one, language) : {}),
    withoutStaleLinks(proposal),
    renewingScript(proposal, language),
  )(proposal);
  if (!after.ok) return after;
  const oldCodes = quickErrorsOf(proposal.cluster, proposal.workspace).map(({ code }) => code);
  const error = quickErrorsOf(after.result.cluster, after.result.workspace).find(
    ({ code }) => !oldCodes.includes(code) && !weaknessCodes.includes(code),
  );
  if (error !== undefined)
    return refused(messages.error, {
      path: error.at.block.path.split('/').at(-1) ?? '',
      error: error.message,
    });
  const unusable = unanswerable(after.result.cluster, after.result.workspace);
  return unusable === undefined
    ? { ok: true, result: withFormerNode(after.result) }
    : { ok: false, problem: unusable };
}

function made(proposal: Proposal, edit: ClusterEdit): Result<Proposal> {
  switch (edit.kind) {
    case 'add':
      return add(proposal, edit.count, edit.component, edit.place);
    case 'remove':
      return remove(proposal, edit.domain);
    case 'remove-count':
      return removeCount(proposal, edit.count, edit.component, edit.place);
    case 'move':
      return move(proposal, edit.domain, edit.place);
    case 'place':
      return place(proposal, edit);
    case 'replace':
      return replace(proposal, edit);
    case 'tiflash':
      return firstTiflash(proposal, edit);
    case 'tiflash-s3':
      return tiflashS3(proposal, edit);
    case 'replicas':
      return replicas(proposal, edit.count);
    case 'leaders':
      return leaders(proposal, edit.place);
    case 'racks':
      return racks(proposal, edit.count);
    case 'stores-per-machine':
      return storesPerMachine(proposal, edit.count);
    case 'layout':
      return proposal.cluster.kubernetes ? podZones(proposal) : layout(proposal, edit);
    case 'link':
      return link(proposal, edit);
    case 'forwarding':
      return forwarding(proposal);
    case 'isolation':
      return isolation(proposal, edit.level);
    case 'rename':
      return rename(proposal, edit);
    case 'set':
      return set(proposal, edit.assignment);
  }
}

/** Lowers `isolation-level` if it now has fewer domains than there are copies. */
const withFittingIsolation: EditStep = (proposal) => {
  if (proposal.cluster.replication.isolationLevel.value === '' || ownedByTiUP(proposal.cluster))
    return changed(proposal, {});
  const { level, edits } = loweredIsolation(descriptionOf(proposal));
  const note = editNote('problem', level === '' ? messages.cleared : messages.lowered, {
    value: level,
    level: levelWord(proposal.cluster.replication.isolationLevel.value),
  });
  return changed(proposal, edits.length === 0 ? {} : { edits, notes: [note] });
};
