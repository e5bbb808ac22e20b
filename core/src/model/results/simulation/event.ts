import type { Words } from '../../../base/messages/rendered';

/** One line of a simulation's timeline. Its name and `what` read as one sentence. */
export interface SimulatedEvent {
  readonly tMs: number;
  readonly what: Words;
  readonly subject: Words;
  /** The subject as people say it. */
  readonly name: Words;
  /** Of the event in the scenario file that led to it, from 0. */
  readonly line?: number;
}
