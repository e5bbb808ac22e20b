/** What a client shows of a simulation outside its report, in the server's language. */
export interface RunCaption {
  /** The run as people say it: `z2 and h7`. */
  readonly name: string;
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The run and its verdict, without a mark: `Simulated: z2 and h7 down · a third of the data is offline`. */
  readonly text: string;
  /** The titles of two lenses: the text with its mark, and the one that ends the simulation. */
  readonly lens: string;
  readonly clear: string;
}
