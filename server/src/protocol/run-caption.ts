/** The texts that a client shows about a simulation outside the report, in the server's language. */
export interface RunCaption {
  /** The display name of the simulation, such as the failed zone and host: `z2 and h7`. */
  readonly name: string;
  readonly status: 'ok' | 'warning' | 'failed' | 'unknown';
  /** The name and the verdict, without a mark: `Simulated: z2 and h7 down · a third of the data is offline`. */
  readonly text: string;
  /** The title of the lens that shows the simulation: `text` with its mark. */
  readonly lens: string;
  /** The title of the lens that dismisses the simulation. */
  readonly clear: string;
}
