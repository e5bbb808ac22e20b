/** One line of a simulation's timeline. Its name and `what` read as one sentence. */
export interface SimulatedEvent {
  readonly tMs: number;
  readonly what: string;
  readonly subject: string;
  /** The subject as people say it. */
  readonly name: string;
  /** Of the event in the scenario file that led to it, from 0. */
  readonly line?: number;
}
