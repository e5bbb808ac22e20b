/** Defines a figure of `simulate` before it is known whether the first screen has room for it. */

import { message, type Template } from '../../../base/messages/message';
import type { Topic } from '../../../model/results/statements/remark';
import type { Statement } from '../../summary';

/** The rank is set only for a figure that never earns a place. */
export type Reading = Pick<Statement, 'text' | 'note' | 'status' | 'rank'>;

/** Returns the figure of a topic, or undefined if there is nothing to report. */
export function figureOf(topic: Topic, label: Template, reading: Reading | undefined): Statement | undefined {
  return reading && { id: `figure-${topic}`, topic, part: 'figures', label: message(label), ...reading };
}
