/** Implements *What if*, which tries other values on a draft: an edited copy of a cluster's files. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { safeCountsOf } from '../../answers/size/lasting';
import { ordersOf } from '../../answers/size/needs';
import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import type { Finding, Severity } from '../../base/findings/finding';
import { type Message, message, render, tr } from '../../base/messages/message';
import type { Result } from '../../base/result';
import { type Steps, toEnd } from '../../base/steps';
import { composeChanges, type FileChange } from '../../base/text/edit/checked-edits';
import { clusterErrorsAndWarnings } from '../../check/analyse';
import type { Wanted } from '../../generate/what-if/control-definition';
import { controlsOf, type WhatIfControl } from '../../generate/what-if/controls';
import { type Draft, draftOf, reopened } from '../../generate/what-if/draft';
import { hasOldPrice } from '../../generate/what-if/hardware';
import { type Setting, settingsOf, withSetting } from '../../generate/what-if/rewrite';
import { dumpedKeys, withoutDumps } from '../../generate/what-if/without-dumps';
import type { Cluster } from '../../input/cluster/cluster';
import { budgetsOf, mergedBudgets } from '../../model/budgets/budgets';
import { describeCluster } from '../../model/description/describe';
import type { Budget } from '../../model/results/budget';
import { unanswerable } from '../../workspace/unanswerable';
import type { Workspace } from '../../workspace/workspace';
import { type CapacityHeadline, filesHeadline, triedHeadline } from './headline';
import { type ProspectOptions, type Prospects, prospectsOf } from './prospects';

const partial = tr('This file describes only a part of a cluster. Try other values in its whole topology.');

export interface WhatIfResult {
  /** False if every wanted value equals the present one. `after` is then equal to `before`. */
  readonly isChanged: boolean;
  readonly before: Prospects;
  readonly after: Prospects;
  readonly verdict: CapacityHeadline;
  /** The budgets that `budgeting` returns. They are present even if `size` has no result. */
  readonly budgets: readonly Budget[];
  /** The errors and warnings that the change adds to the files, errors first. */
  readonly findings: readonly WhatIfFinding[];
  /** A note that both sides ignore the dumps of the stores, if they do. */
  readonly caveat: string | undefined;
  /** Notes on what else the edits change, and on what is left to do by hand. */
  readonly notes: readonly string[];
}

/** The *What if* state of one cluster. Reuse it while the files are unchanged, because it caches the "before" side. */
export class WhatIf {
  private readonly given: Draft;
  private readonly problem: Message | undefined;
  /** Returns the unedited draft. It is parsed again, because the next keystroke shifts the given workspace's blocks. */
  private readonly start = once(() => reopened(this.given, this.given.files, []) ?? this.given);
  /** Returns `start` without the store dumps, which would override some values. Falls back to `start` itself. */
  private readonly undumped = once(() => withoutDumps(this.start()) ?? this.start());
  /** The prospects of each draft, cached because successive requests often use the same draft. */
  private readonly known = new WeakMap<Draft, Prospects>();
  /** The drafts of the last request, one for each value. The next request usually differs in only one value. */
  private trail: readonly { readonly from: Draft; readonly setting: Setting; readonly draft: Draft }[] = [];

  constructor(
    workspace: Workspace,
    cluster: Cluster,
    private readonly options: ProspectOptions,
  ) {
    this.given = draftOf(workspace, cluster);
    const isPart = cluster.fragment || cluster.kind === 'tiup-scale-out';
    this.problem = isPart ? message(partial) : unanswerable(cluster, workspace);
  }

  /** Returns the controls for the values that can be changed. A cluster without answers, such as a fragment, has none. */
  readonly controls = once((): readonly WhatIfControl[] =>
    this.problem === undefined ? controlsOf(this.undumped(), this.options.language) : [],
  );

  /** Returns the changes that *Apply* makes, one for each file. The list is empty if no value differs. */
  changes(wanted: Wanted): Result<readonly FileChange[]> {
    const made = toEnd(this.drafting(wanted));
    return made.ok ? { ok: true, result: composeChanges(made.result.draft.changes) } : made;
  }

  /** Returns today's memory and disk budgets with the wanted values. This is a quick first part of `comparing`. */
  *budgeting(wanted: Wanted): Steps<Result<readonly Budget[]>> {
    const made = yield* this.drafting(wanted);
    return made.ok ? { ok: true, result: budgetsIn(made.result.draft) } : made;
  }

  /**
   * Compares the cluster before and after the wanted values. Fails if a value cannot be written to the files.
   * `withSafeCounts` adds the safe node counts, which takes about 50 % longer.
   */
  *comparing(wanted: Wanted, withSafeCounts = false): Steps<Result<WhatIfResult>> {
    const { options } = this;
    const { language } = options;
    const made = yield* this.drafting(wanted);
    if (!made.ok) return made;
    const { start, draft } = made.result;
    const isChanged = draft !== start;
    const before = yield* this.judging(start, { ...options, withSequel: true });
    const judged = yield* this.judging(draft, options);
    const after = withSafeCounts ? { ...judged, size: safelySized(draft, judged) } : judged;
    const findings = isChanged ? newFindings(start, draft, options) : [];
    const texts = [...new Set(draft.notes.map((note) => render(note, language)))];
    const [caveat, notes] = start.notes.length > 0 ? [texts[0], texts.slice(1)] : [undefined, texts];
    const news = { hasNewError: findings[0]?.severity === 'error', isPriceOld: hasOldPrice(draft) };
    const verdict = isChanged
      ? triedHeadline(before, after, news, language)
      : filesHeadline(before, language);
    const budgets = budgetsIn(draft);
    return { ok: true, result: { isChanged, before, after, verdict, budgets, findings, caveat, notes } };
  }

  private *judging(draft: Draft, options: ProspectOptions): Steps<Prospects> {
    const prospects = this.known.get(draft) ?? (yield* prospectsOf(draft.cluster, draft.workspace, options));
    this.known.set(draft, prospects);
    return prospects;
  }

  /** Returns `start`, and `draft` with the wanted values. Both use the dumps or neither does, so only the values differ. */
  private *drafting(wanted: Wanted): Steps<Result<{ readonly start: Draft; readonly draft: Draft }>> {
    if (this.problem !== undefined) return { ok: false, problem: this.problem };
    const settings = settingsOf(this.undumped(), wanted);
    const start = settings.some(([key]) => dumpedKeys.includes(key)) ? this.undumped() : this.start();
    const last = this.trail;
    const trail: (typeof last)[number][] = [];
    let draft = start;
    for (const [at, setting] of settings.entries()) {
      const known = last[at];
      if (known?.from === draft && known.setting.join() === setting.join()) trail.push(known);
      else {
        const made = withSetting(draft, setting);
        if (!made.ok) return made;
        trail.push({ from: draft, setting, draft: made.result });
        yield;
      }
      draft = trail.at(-1)?.draft ?? draft;
    }
    this.trail = trail;
    return { ok: true, result: { start, draft } };
  }
}

interface WhatIfFinding {
  readonly severity: Severity;
  readonly code: string;
  readonly message: string;
}

const budgetsIn = remembered(({ cluster, plan }: Draft) =>
  mergedBudgets(budgetsOf(describeCluster(cluster, plan), 0)),
);

const safeCountsIn = remembered(({ cluster, plan }: Draft) => {
  const described = describeCluster(cluster, plan);
  return safeCountsOf(described, ordersOf(described), usualHorizon);
});

function safelySized(draft: Draft, { size }: Prospects): Prospects['size'] {
  const needs = size?.needs.map((need, at) => ({ ...need, safeCount: safeCountsIn(draft)[at]?.safe }));
  return size && { ...size, needs: needs ?? [] };
}

const troublesOf = remembered(({ cluster, workspace }: Draft, today: string) =>
  clusterErrorsAndWarnings(cluster, workspace, today || undefined),
);

/** Returns one finding for each rule that is new or more severe in `after`. Changed figures alone do not count. */
function newFindings(before: Draft, after: Draft, { language, today }: ProspectOptions): WhatIfFinding[] {
  const kindOf = ({ code, severity }: Finding) => `${severity} ${code}`;
  const known = new Set(
    troublesOf(before, today).flatMap((finding) => [
      kindOf(finding),
      kindOf({ ...finding, severity: 'warning' }),
    ]),
  );
  const added = troublesOf(after, today).filter((finding) => !known.has(kindOf(finding)));
  return [...groupBy(added, kindOf).values()]
    .map(([{ severity, code, message }]) => ({ severity, code, message: render(message, language) }))
    .sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'));
}
