import type { Words } from '../../../base/messages/rendered';

/** One line of a simulation's timeline. `name` followed by `what` reads as one sentence. */
export interface SimulatedEvent {
  readonly tMs: number;
  readonly what: Words;
  readonly subject: Words;
  /** The readable name of the subject. */
  readonly name: Words;
  /** The line of the scenario's event that caused this one, counted from 0. */
  readonly line?: number;
}
