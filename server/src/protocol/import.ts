/** The request that turns pasted output into files. */
import type { NewFile } from './requests';

/** Reads the output of TiUP, pd-ctl, kubectl or a SQL client, or a schema. Nothing is written. */
export const importRequest = 'regionwise/import';

export interface ImportParams {
  readonly text: string;
  /** Answer null, not a problem, where the text is no such output: for a client that asks after every paste. */
  readonly quiet?: boolean;
}

export type ImportAnswer =
  | { readonly problem: string }
  | {
      /** The first is the topology, or the plan where the text has no nodes. */
      readonly files: readonly NewFile[];
      /** What the text does not say and how to get it, and what else the reader should know. */
      readonly warnings: readonly string[];
    };
