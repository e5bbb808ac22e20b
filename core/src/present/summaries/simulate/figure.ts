/** Defines a figure of `simulate` before it is known whether the first screen has room for it. */

import { message, type Template } from '../../../base/messages/message';
import type { Topic } from '../../../model/results/statements/remark';
import type { KeyFigure } from '../../key-figure';
import type { Statement } from '../../summary';

/** The rank is set only for a figure that never earns a place. */
export interface FigureReading extends Pick<Statement, 'text' | 'note' | 'status' | 'rank'> {
  /** The same in few words, for a page. It has the figure's label and status, unless it states its own. */
  readonly large: Pick<KeyFigure, 'value'> & Partial<KeyFigure>;
}

export interface SimulationFigure extends Statement {
  readonly large: KeyFigure;
}

/** Returns the figure of a topic, or undefined if there is nothing to report. */
export function figureOf(
  topic: Topic,
  title: Template,
  reading: FigureReading | undefined,
): SimulationFigure | undefined {
  const label = message(title);
  return (
    reading && {
      id: `figure-${topic}`,
      topic,
      part: 'figures',
      label,
      ...reading,
      large: { id: topic, label, status: reading.status, ...reading.large },
    }
  );
}
