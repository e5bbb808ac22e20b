/** What every part of an answer needs to speak: the language, and the names of stores. */

import {
  type Arguments,
  type Language,
  type Message,
  message,
  render,
  type Template,
} from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import type { StoreRefusal } from '../../engines/placement/filter/store-filter';
import type { Operator } from '../../engines/placement/model/operator';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import type { OperatorWhy, RefusalResult, StoreName } from '../../model/results/why-result';
import { stepMessage } from './messages/operators';
import { refusalMessage } from './messages/refusals';

export class Explainer {
  constructor(
    readonly cluster: Description,
    readonly language: Language,
  ) {}

  format(template: Template, args: Arguments = {}): string {
    return render(message(template, args), this.language);
  }

  render(message: Message): string {
    return render(message, this.language);
  }

  /** `10.0.1.1:20160`; an id that no store has stays an id. */
  readonly nameOf = (storeId: number): string =>
    this.cluster.storeById.get(storeId)?.node.id ?? `store ${storeId}`;

  store(id: number): StoreName {
    return { id, address: this.nameOf(id) };
  }

  refusal({ filter, code, figures }: StoreRefusal): RefusalResult {
    const sentence = render(refusalMessage(code, figures, this.language), this.language);
    return { code, filter, sentence, figures };
  }

  operator({ regionId, description, priority, steps }: Operator): OperatorWhy {
    const texts = steps.map((step) => render(stepMessage(step, this.nameOf), this.language));
    return { regionId, description, priority, steps: texts };
  }

  /** Names joined as the language does. */
  list(names: readonly string[]): string {
    return names.join(punctuation(this.language).comma);
  }

  /** Sentences in a row. */
  sentences(texts: readonly string[]): string {
    return texts.join(punctuation(this.language).semicolon);
  }

  /** What was described or made has no id: its stores are its name, the leader's with a star. */
  region({ id, peers, leader }: Region): string {
    if (id > 0) return String(id);
    return peers
      .map(({ id: peerId, storeId }) => `${this.nameOf(storeId)}${leader?.id === peerId ? '*' : ''}`)
      .join(',');
  }
}
