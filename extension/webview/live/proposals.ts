/** Holds the proposals of a report outside its page, because a page ends with another file or a reload. */

import { isEmpty, valuesOf } from '../../../server/src/protocol/draft';
import type { ShownSimulations } from '../../../server/src/protocol/requests';
import type { ProposalParams, WantedValues } from '../../../server/src/protocol/what-if';
import { emptyHistory, finished, type Histories, presentOf, pushed, readHistories } from './history';

/** Storage that outlasts a reload, such as VS Code's `workspaceState`. */
export interface ProposalStorage {
  get(key: string): unknown;
  update(key: string, value: unknown): unknown;
}

export const storageKeyOf = (uri: string) => `proposals ${uri}`;

export class Proposals {
  histories: Histories = [];
  /** The cluster whose proposal the report shows. Undefined if it shows today's. */
  triedCluster: string | undefined;

  constructor(private readonly storage: ProposalStorage | undefined) {}

  /** The proposal that the report shows. */
  get tried(): ProposalParams['proposal'] {
    const cluster = this.triedCluster;
    const draft = presentOf(this.histories.find(([id]) => id === cluster)?.[1] ?? emptyHistory);
    return isEmpty(draft) ? undefined : { cluster, wanted: valuesOf(draft) };
  }

  /** Returns false for a run in another cluster, for a scenario, which names its own files, and for a maintenance of real machines. */
  canRun({ scenario, compared, operation, cluster = this.triedCluster }: ShownSimulations = {}): boolean {
    return (
      operation !== 'maintenance' &&
      (scenario ?? compared?.scenario) === undefined &&
      cluster === this.triedCluster
    );
  }

  /** Ends a stored proposal that was applied or kept. Its page may be gone before it can report that. */
  finish(uri: string, cluster: string, wanted: WantedValues): void {
    const stored = readHistories(this.storage?.get(storageKeyOf(uri)));
    this.storage?.update(
      storageKeyOf(uri),
      stored.map(([id, history]) => [id, id === cluster ? finished(history, wanted) : history]),
    );
  }

  /** Adds an edit to the proposal for a cluster, unless it has that edit already. */
  addEdit(uri: string, cluster: string, edit: string): void {
    const histories = new Map(this.histories);
    const history = histories.get(cluster) ?? emptyHistory;
    const draft = presentOf(history);
    if (draft.edits.includes(edit)) return;
    this.save(uri, [...histories.set(cluster, pushed(history, { ...draft, edits: [...draft.edits, edit] }))]);
  }

  load(uri: string): void {
    this.histories = readHistories(this.storage?.get(storageKeyOf(uri)));
  }

  save(uri: string, histories: Histories): void {
    this.histories = histories;
    this.storage?.update(storageKeyOf(uri), histories);
    if (this.tried === undefined) this.triedCluster = undefined;
  }
}
