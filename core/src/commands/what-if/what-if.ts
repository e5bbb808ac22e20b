/** *What if*: other values for a cluster, tried on copies of its files. */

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
import { unanswerable } from '../../workspace/unanswerable';
import type { Workspace } from '../../workspace/workspace';
import { type ProspectOptions, type Prospects, prospectsOf } from './prospects';
import { tilesOf, type WhatIfTile } from './tiles';

const partial = tr('This file describes only a part of a cluster. Try other values in its whole topology.');

export interface WhatIfResult {
  /** False where every wanted value is the present one. `after` is then `before`. */
  readonly isChanged: boolean;
  readonly before: Prospects;
  readonly after: Prospects;
  /** Survival, the first limit and the cost. */
  readonly tiles: readonly WhatIfTile[];
  /** The errors and warnings that the files get by the change, errors first. */
  readonly findings: readonly WhatIfFinding[];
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
  private readonly befores = new Map<Draft, Prospects>();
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

  /** Before and after those edits. Refuses a value that cannot be written. */
  *comparing(wanted: Wanted): Steps<Result<WhatIfResult>> {
    const { options } = this;
    const { language } = options;
    const made = yield* this.drafting(wanted);
    if (!made.ok) return made;
    const { start, draft } = made.result;
    const before =
      this.befores.get(start) ??
      (yield* prospectsOf(start.cluster, start.workspace, { ...options, withSequel: true }));
    this.befores.set(start, before);
    const isChanged = draft !== start;
    const after = isChanged ? yield* prospectsOf(draft.cluster, draft.workspace, options) : before;
    const findings = isChanged ? newFindings(start, draft, options) : [];
    const notes = [...new Set(draft.notes.map((note) => render(note, language)))];
    const tiles = tilesOf(before, after, language, hasOldPrice(draft));
    return { ok: true, result: { isChanged, before, after, tiles, findings, notes } };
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
