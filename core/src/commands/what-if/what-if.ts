/** *What if*: other values for a cluster, tried on copies of its files. */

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
import { clusterTroubles } from '../../check/analyse';
import { controlsOf, type WhatIfControl } from '../../generate/what-if/controls';
import { type Draft, draftOf, reopened } from '../../generate/what-if/draft';
import { hasOldPrice } from '../../generate/what-if/hardware';
import type { Wanted } from '../../generate/what-if/knob';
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
  /** False where every wanted value is the present one. `after` is then `before`. */
  readonly isChanged: boolean;
  readonly before: Prospects;
  readonly after: Prospects;
  readonly verdict: CapacityHeadline;
  /** Those of `budgeting`. They are there also where `size` refuses. */
  readonly budgets: readonly Budget[];
  /** The errors and warnings that the files get by the change, errors first. */
  readonly findings: readonly WhatIfFinding[];
  /** Says that both sides leave out the dumps of the stores. */
  readonly caveat: string | undefined;
  /** What else the edits change, and what is left to do by hand. */
  readonly notes: readonly string[];
}

/** One cluster as its files are now. Keep it while their texts stay the same: it works out "before" only once. */
export class WhatIf {
  private readonly given: Draft;
  private readonly problem: Message | undefined;
  /** Read anew, because the next keystroke moves the blocks of the given workspace. */
  private readonly start = once(() => reopened(this.given, this.given.files, []) ?? this.given);
  /** `start` without the dumps of its stores, for the values that those decide. It is `start` itself where that is not possible. */
  private readonly undumped = once(() => withoutDumps(this.start()) ?? this.start());
  /** The stages of an answer ask about the same draft. */
  private readonly known = new WeakMap<Draft, Prospects>();
  /** The drafts of the last question, one for each value. The next question mostly differs in one value. */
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

  /** The values that can be changed. None where the cluster has no answers, such as a fragment. */
  readonly controls = once((): readonly WhatIfControl[] =>
    this.problem === undefined ? controlsOf(this.undumped(), this.options.language) : [],
  );

  /** Returns the changes of *Apply*, one for each file. The present values give none. */
  changes(wanted: Wanted): Result<readonly FileChange[]> {
    const made = toEnd(this.drafting(wanted));
    return made.ok ? { ok: true, result: composeChanges(made.result.draft.changes) } : made;
  }

  /** Returns the first stage of `comparing`: today's budgets of memory and disks after those edits. */
  *budgeting(wanted: Wanted): Steps<Result<readonly Budget[]>> {
    const made = yield* this.drafting(wanted);
    return made.ok ? { ok: true, result: budgetsIn(made.result.draft) } : made;
  }

  /** Before and after those edits. Refuses a value that cannot be written. The safe counts take half as long again as the rest. */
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

  /** `draft` is `start` with the wanted values. Both have the dumps or neither has, so that only the values differ. */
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
  clusterTroubles(cluster, workspace, today || undefined),
);

/** One for each rule that finds something only afterwards, or something worse. The figures in a message may differ. */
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
