/** The texts that a client shows about a simulation outside the report, in the server's language. */
export interface RunCaption {
  /** The display name of the run, such as `z2 and h7`. */
  readonly name: string;
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The run and its verdict, without a mark: `Simulated: z2 and h7 down · a third of the data is offline`. */
  readonly text: string;
  /** The titles of two lenses: `lens` is the text with its mark, and `clear` dismisses the simulation. */
  readonly lens: string;
  readonly clear: string;
}
