import type { Words } from '../../../base/messages/rendered';

/**
 * One line of a simulation's timeline. `name` followed by `what` reads as one sentence. `Words` is text in the user's
 * language.
 */
export interface SimulatedEvent {
  readonly tMs: number;
  readonly what: Words;
  /** What the event happens to, such as the path of a failure domain. */
  readonly subject: Words;
  /** The readable name of `subject`. */
  readonly name: Words;
  /** The line in the scenario file that caused this event, counted from 0. */
  readonly line?: number;
}

/** Joins an event's subject and predicate, as in `z2 fails`. No space follows a Chinese character. */
export function eventSentence({ name, what }: Pick<SimulatedEvent, 'name' | 'what'>): string {
  return /\p{Script=Han}$/u.test(name) ? name + what : `${name} ${what}`;
}
