/**
 * Provides the names and sentences with which an answer describes stores, Regions, operators and the decisions of PD's
 * filters.
 */

import type { Unrendered } from '../../base/messages/rendered';
import type { StoreRefusal } from '../../engines/placement/filter/store-filter';
import type { Operator } from '../../engines/placement/model/operator';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import type { OperatorWhy, RefusalResult, StoreName } from '../../model/results/why-result';
import { fileSystemShareOf } from '../../model/sizing/reserve';
import { stepMessage } from './messages/operators';
import { refusalMessage } from './messages/refusals';

export class Explainer {
  constructor(readonly described: Description) {}

  /** Returns a store's name, such as `10.0.1.1:20160`, or `store ID` for an unknown id. */
  readonly nameOf = (storeId: number): string =>
    this.described.storeById.get(storeId)?.node.id ?? `store ${storeId}`;

  store(id: number): StoreName {
    return { id, address: this.nameOf(id) };
  }

  /** Returns why one of PD's filters excludes a store, with a sentence. */
  refusal({ code, figures }: StoreRefusal): Unrendered<RefusalResult> {
    const sentence = refusalMessage(code, figures, fileSystemShareOf(this.described.demand.subject) > 0);
    return { code, sentence, figures };
  }

  operator({ description, priority, steps }: Operator): Unrendered<OperatorWhy> {
    const texts = steps.map((step) => stepMessage(step, this.nameOf));
    return { description, priority, steps: texts };
  }

  /**
   * Returns a Region's id as text. A Region that does not come from a dump has the id 0. It is named by its stores
   * instead, with `*` after the leader's store.
   */
  region({ id, peers, leader }: Region): string {
    if (id > 0) return String(id);
    return peers
      .map(({ id: peerId, storeId }) => `${this.nameOf(storeId)}${leader?.id === peerId ? '*' : ''}`)
      .join(',');
  }
}
