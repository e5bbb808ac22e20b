/** *What if*: other values for a cluster, tried on copies of its files. */

import type { Severity } from '../../base/findings/finding';
import { render } from '../../base/messages/message';
import type { Result } from '../../base/result';
import type { Steps } from '../../base/steps';
import type { Edit } from '../../base/text/tree/node';
import { controlsOf, type WhatIfControl } from '../../generate/what-if/controls';
import type { Changed, Wanted } from '../../generate/what-if/knob';
import { rewrite } from '../../generate/what-if/rewrite';
import type { Cluster } from '../../input/cluster/cluster';
import type { InputFile } from '../../workspace/files';
import { openWorkspace, type Workspace } from '../../workspace/workspace';
import { type ProspectOptions, type Prospects, prospectsOf } from './prospects';
import { tilesOf, type WhatIfTile } from './tiles';

export interface WhatIfResult {
  /** False where every wanted value is the present one. `after` is then `before`. */
  readonly isChanged: boolean;
  readonly before: Prospects;
  readonly after: Prospects;
  /** Survival, the first limit and the cost. */
  readonly tiles: readonly WhatIfTile[];
  /** The errors and warnings that the files get by the change, errors first. */
  readonly findings: readonly {
    readonly severity: Severity;
    readonly code: string;
    readonly message: string;
  }[];
  /** What else the edits change, and what is left to do by hand. */
  readonly notes: readonly string[];
}

/** One cluster as its files are now. Keep it while their texts stay the same: it works out "before" only once. */
export class WhatIf {
  private readonly files: readonly InputFile[];
  private readonly changed: Changed;
  private before: Prospects | undefined;

  constructor(
    private readonly workspace: Workspace,
    cluster: Cluster,
    private readonly options: ProspectOptions,
  ) {
    this.files = workspace.files.map(({ path, parsed, dump }) => ({
      path,
      text: parsed.text,
      ...(dump && { state: true }),
    }));
    this.changed = { cluster, plan: workspace.plans.get(cluster), usedAddresses: [] };
  }

  /** The values that can be changed. None where the cluster has no answers, such as a fragment. */
  controls(): WhatIfControl[] {
    return controlsOf(this.changed, this.options.language);
  }

  /**
   * The edits of *Apply*, of several files: `at.block.path` says of which. The edit of a plan that does not exist yet
   * is to an empty text. The present values give none.
   */
  edits(wanted: Wanted): Result<readonly Edit[]> {
    const made = rewrite(this.files, this.changed, wanted);
    return made.ok ? { ok: true, result: made.result.edits } : made;
  }

  /** Before and after those edits. Refuses a value that cannot be written. */
  *comparing(wanted: Wanted): Steps<Result<WhatIfResult>> {
    const { options, changed } = this;
    const made = rewrite(this.files, changed, wanted);
    if (!made.ok) return made;
    this.before ??= yield* prospectsOf(changed.cluster, this.workspace, options);
    const { before } = this;
    const isChanged = made.result.edits.length > 0;
    const opened = openWorkspace(made.result.files);
    const cluster = opened.clusters.find(({ path }) => path === changed.cluster.path);
    const after = isChanged && cluster ? yield* prospectsOf(cluster, opened, options) : before;
    const notes = made.result.notes.map((note) => render(note, options.language));
    const tiles = tilesOf(before, after, options.language);
    return { ok: true, result: { isChanged, before, after, tiles, findings: [], notes } };
  }
}
