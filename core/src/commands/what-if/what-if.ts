/**
 * Implements *What if*, which tries other values on a proposal: an edited copy of a cluster's files. It compares the
 * answers (`Prospects`) before and after the edits.
 */

import { largestCuts } from '../../answers/size/saving/room';
import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import type { Finding, Severity } from '../../base/findings/finding';
import { type Message, message, render, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { type Steps, toEnd } from '../../base/steps';
import { composeChanges, type FileChange } from '../../base/text/edit/checked-edits';
import { clusterErrorsAndWarnings } from '../../check/analyse';
import { replicasRefusal } from '../../generate/reshape/replicas';
import type { Wanted } from '../../generate/what-if/control-definition';
import { controlsOf, type WhatIfControl } from '../../generate/what-if/controls';
import { withoutDumpsCaveat } from '../../generate/what-if/without-dumps';
import type { Cluster } from '../../input/cluster/cluster';
import { horizonOf } from '../../input/formats/plan/period';
import { budgetsOf, mergedBudgets } from '../../model/budgets/budgets';
import { describeCluster } from '../../model/description/describe';
import type { Budget } from '../../model/results/budget';
import type { Saving } from '../../model/results/proposal/saving';
import { isWorse } from '../../model/results/verdict';
import { standIn } from '../../rules/tiup/stand-in';
import {
  asToday,
  differenceIn,
  type OpenedCluster,
  type Proposal,
  proposalOf,
  reopened,
} from '../../workspace/proposal/proposal';
import { unanswerable } from '../../workspace/unanswerable';
import type { Workspace } from '../../workspace/workspace';
import { editedControls } from './edited-controls';
import { type FirstOrder, firstOrderIn, type WrittenOrder } from './first-order';
import { type CapacityHeadline, filesHeadline, triedHeadline } from './headline';
import { addressNotes, removalNotes } from './machine-notes';
import { type ProposalWithParts, Proposer, withAllParts } from './proposing';
import { type ProspectOptions, type Prospects, prospectsOf } from './prospects';
import { noRemedies, type Remedies, remediesOf, tryingAll } from './remedies';
import { asReplacement, inPlaceNote, setsHardware } from './replacement';
import { savingOf } from './saving';

const fragmentProblem = tr(
  'This file describes only a part of a cluster. Try other values in its whole topology.',
);

/** The wanted values. `horizon` has the months for which a wanted remedy must last, if they are not the plan's. */
export type WantedFor = Wanted & { readonly horizon?: number };

export interface WhatIfResult {
  /** False if every wanted value equals the present one. `after` is then equal to `before`. */
  readonly isChanged: boolean;
  readonly before: Prospects;
  readonly after: Prospects;
  readonly verdict: CapacityHeadline;
  /** The memory and disk budgets with the wanted values. They are present even if the `size` command has no result. */
  readonly budgets: readonly Budget[];
  /** The errors and warnings that the change adds to the files, errors first. */
  readonly findings: readonly WhatIfFinding[];
  /** A note that `before` and `after` both ignore the dumps of the stores. Undefined if they use those dumps. */
  readonly caveat: string | undefined;
  /** A sentence that says that today's machines or volumes are resized. Undefined if none is. */
  readonly inPlace: string | undefined;
  /** Notes on what else the edits change, and on what is left to do by hand. */
  readonly notes: readonly string[];
}

/** The *What if* state of one cluster. Reuse it while the files are unchanged, because it caches their answers. */
export class WhatIf {
  /** The cluster in the caller's files, without edits. */
  readonly callersProposal: Proposal;
  /** The reason why no values can be tried on this cluster. */
  private readonly problem: Message | undefined;
  /**
   * Returns the unedited proposal. It parses its own copy of the files, because the editor mutates the caller's parsed
   * files at the next keystroke.
   */
  readonly uneditedProposal = once(() =>
    asToday(reopened(this.callersProposal, this.callersProposal.files, []) ?? this.callersProposal),
  );
  private readonly proposer: Proposer;
  /** The prospects of each proposal, cached because successive requests often use the same proposal. */
  private readonly prospectsCache = new WeakMap<Cluster, Prospects>();
  /** The remedies by the months for which they must last. */
  private readonly remedyCache = new Map<number, Remedies>();
  private savingCache: Saving | null | undefined;

  constructor(
    workspace: Workspace,
    cluster: Cluster,
    readonly options: ProspectOptions,
  ) {
    this.callersProposal = proposalOf(workspace, cluster);
    this.proposer = new Proposer(this.uneditedProposal, options.language);
    const isFragment = cluster.fragment || cluster.kind === 'tiup-scale-out';
    this.problem = isFragment ? message(fragmentProblem) : unanswerable(cluster, workspace);
  }

  /** Returns the controls for the values that can be changed. A cluster that cannot be modelled has none. */
  readonly controls = once((): readonly WhatIfControl[] =>
    this.problem === undefined
      ? controlsOf(
          this.proposer.withoutDumps(),
          this.options.language,
          replicasRefusal(this.uneditedProposal()),
        )
      : [],
  );

  /** Returns the controls as the edits of a proposal leave them. */
  *controlsAfter(wanted: Wanted): Steps<readonly WhatIfControl[]> {
    const proposed = yield* this.proposing(wanted);
    return proposed.ok
      ? editedControls(this.controls(), wanted, proposed.result, this.options.language)
      : this.controls();
  }

  /**
   * Returns the edits that give new machines the hardware that `wanted` gives to today's. They take the place of its sizes,
   * its remedy and its edits. Returns undefined if they cannot be made, or if their verdict is worse.
   */
  *replacing(wanted: Wanted): Steps<readonly string[] | undefined> {
    const resized = setsHardware(wanted) ? yield* this.comparing(wanted) : undefined;
    if (!resized?.ok || resized.result.inPlace === undefined) return undefined;
    const remedy = yield* this.chosenRemedy(wanted);
    // The edit `replace` takes no speed of a disk, and only one type.
    if (remedy?.order.changes.some(({ key, value }) => key.includes('.disks.') || `${value}`.includes(',')))
      return undefined;
    const replacement = asReplacement(wanted, remedy?.order, this.proposer.withoutDumps().cluster);
    const listed = yield* this.listing(replacement);
    const made = listed.ok ? withAllParts(listed.result) : listed;
    if (!made.ok) return undefined;
    const [ifResized, { overall, size }] = [
      resized.result.after,
      yield* this.cachedProspects(made.result, this.options),
    ];
    return isWorse(overall.status, ifResized.overall.status) ||
      isWorse(size.outcome.status, ifResized.size.outcome.status)
      ? undefined
      : replacement.edits;
  }

  /** Returns the remedies for the files' shortage of capacity within `horizon` months. The list is empty if they have none. */
  *remedying(horizon = horizonOf(this.callersProposal.plan)): Steps<Remedies> {
    if (this.problem !== undefined) return noRemedies;
    const remedies =
      this.remedyCache.get(horizon) ??
      (yield* remediesOf(this.uneditedProposal(), { ...this.options, horizon }, () =>
        this.proposer.withoutDumps(),
      ));
    this.remedyCache.set(horizon, remedies);
    return yield* tryingAll(remedies);
  }

  /** Returns what each remedy would write into the files. */
  *findingFirstOrders(): Steps<WrittenOrder[]> {
    const orders: WrittenOrder[] = [];
    for (const tried of (yield* this.remedying()).tried) {
      orders.push(firstOrderIn(tried, this.options.language).order);
      yield;
    }
    return orders;
  }

  /** Returns the saving of the files, or null if their cluster is not too large. */
  *saving(): Steps<Saving | null> {
    if (this.savingCache !== undefined) return this.savingCache;
    // Only a cluster with room is worth parsing the files again.
    const { cluster, plan } = this.callersProposal;
    const hasRoom = !this.problem && largestCuts(describeCluster(cluster, plan), horizonOf(plan)).length > 0;
    this.savingCache = hasRoom ? yield* savingOf(this.uneditedProposal(), this.options) : null;
    return this.savingCache;
  }

  /** Returns true if the wanted values change the hardware of a machine. */
  changesHardware(wanted: Wanted): boolean {
    const proposed = toEnd(this.proposing(wanted));
    return proposed.ok && differenceIn(proposed.result).hardware.length > 0;
  }

  /** Returns the changes that the *Apply* button makes, one for each file. The list is empty if no value differs. */
  changes(wanted: Wanted): Result<readonly FileChange[]> {
    const listed = toEnd(this.listing(wanted));
    const proposed = listed.ok ? withAllParts(listed.result) : listed;
    return proposed.ok
      ? {
          ok: true,
          result: composeChanges(proposed.result.changes).filter(({ before, after }) => before !== after),
        }
      : proposed;
  }

  /** Returns today's memory and disk budgets with the wanted values. This is a quick first part of `comparing`. */
  *budgeting(wanted: Wanted): Steps<Result<readonly Budget[]>> {
    const proposed = yield* this.proposing(wanted);
    return proposed.ok ? { ok: true, result: budgetsIn(proposed.result) } : proposed;
  }

  /** Compares the cluster before and after the wanted values. Fails if a value cannot be written to the files. */
  *comparing(wanted: Wanted): Steps<Result<WhatIfResult>> {
    const { options } = this;
    const { language } = options;
    const proposed = yield* this.proposing(wanted);
    if (!proposed.ok) return proposed;
    const proposal = proposed.result;
    const { today } = proposal;
    const isChanged = proposal.cluster !== today.cluster;
    const before = yield* this.cachedProspects(today, options);
    const after = yield* this.cachedProspects(proposal, options);
    const findings = isChanged ? newFindings(today, proposal, options) : [];
    const machineNotes = isChanged ? [...addressNotes(proposal), ...removalNotes(proposal)] : [];
    const notes = [...new Set([...proposal.notes, ...machineNotes].map((note) => render(note, language)))];
    const lacksDumps = today.cluster !== this.uneditedProposal().cluster;
    const caveat = lacksDumps ? render(withoutDumpsCaveat, language) : undefined;
    const sideEffects = {
      hasNewError: findings[0]?.severity === 'error',
      isPriceOld: proposal.hasOldPrice === true,
    };
    const verdict = isChanged
      ? triedHeadline(before, after, sideEffects, language)
      : filesHeadline(before, language);
    const budgets = budgetsIn(proposal);
    const resizing = setsHardware(wanted) ? inPlaceNote(proposal) : undefined;
    const inPlace = resizing && render(resizing, language);
    return {
      ok: true,
      result: { isChanged, before, after, verdict, budgets, findings, caveat, inPlace, notes },
    };
  }

  private *cachedProspects(opened: OpenedCluster, options: ProspectOptions): Steps<Prospects> {
    const prospects = this.prospectsCache.get(opened.cluster) ?? (yield* prospectsOf(opened, options));
    this.prospectsCache.set(opened.cluster, prospects);
    return prospects;
  }

  /** Returns the proposal, with the list of its parts. */
  *listing(wanted: Wanted): Steps<Result<ProposalWithParts>> {
    if (this.problem !== undefined) return { ok: false, problem: this.problem };
    return yield* this.proposer.proposing(wanted, yield* this.chosenRemedy(wanted));
  }

  /** Returns undefined for a remedy that the files no longer need, as after *Apply*. */
  private *chosenRemedy({ remedy: kind, horizon }: WantedFor): Steps<FirstOrder | undefined> {
    const tried = kind && (yield* this.remedying(horizon)).tried.find(({ remedy }) => remedy.kind === kind);
    return tried && firstOrderIn(tried, this.options.language);
  }

  private *proposing(wanted: Wanted): Steps<Result<Proposal>> {
    const proposed = yield* this.listing(wanted);
    return proposed.ok ? { ok: true, result: proposed.result.proposal } : proposed;
  }
}

interface WhatIfFinding {
  readonly severity: Severity;
  readonly code: string;
  readonly message: string;
}

const budgetsIn = remembered(({ cluster, plan }: Proposal) =>
  mergedBudgets(budgetsOf(describeCluster(cluster, plan), 0)),
);

const errorsAndWarningsOf = remembered(({ cluster, workspace }: OpenedCluster, today: string) =>
  clusterErrorsAndWarnings(cluster, workspace, today || undefined),
);

/**
 * Returns one finding for each rule that reports only in `after`, or with a higher severity there. A finding is not new
 * just because the numbers in its message changed. Stand-ins have a note instead.
 */
function newFindings(
  before: OpenedCluster,
  after: Proposal,
  { language, today }: ProspectOptions,
): WhatIfFinding[] {
  const kindOf = ({ code, severity }: Finding) => `${severity} ${code}`;
  // An error that turns into a warning is an improvement, so that warning does not count as new.
  const oldKinds = new Set(
    errorsAndWarningsOf(before, today).flatMap((finding) => [
      kindOf(finding),
      kindOf({ ...finding, severity: 'warning' }),
    ]),
  );
  const added = errorsAndWarningsOf(after, today).filter(
    (finding) => !oldKinds.has(kindOf(finding)) && finding.code !== standIn.code,
  );
  return [...groupBy(added, kindOf).values()]
    .map(([{ severity, code, message }]) => ({ severity, code, message: render(message, language) }))
    .sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'));
}
