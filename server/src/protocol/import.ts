/** The request that turns pasted output into files. */
import type { NewFile } from './requests';

/** Reads the output of TiUP, pd-ctl, kubectl or a SQL client, or a schema. Nothing is written. */
export const importRequest = 'regionwise/import';

export interface ImportParams {
  readonly text: string;
  /** Answer null, not a problem, where the text is no such output: for a client that asks after every paste. */
  readonly quiet?: boolean;
  /** The URI of a topology or a plan. If an import wrote it, and the text is of the same cluster, the text is added to it. */
  readonly into?: string;
}

export interface ChangedFile extends NewFile {
  /** The text that it replaces. Absent for a new file. */
  readonly before?: string;
}

/** What was found and what is missing. The page has `{{nonce}}` to be filled in, as that of a report. */
export interface ImportPage {
  readonly title: string;
  readonly html: string;
}

export type ImportAnswer =
  | { readonly problem: string }
  | {
      /** The first is the topology, or the plan where the text has no nodes. Of an addition, only those that change. */
      readonly files: readonly ChangedFile[];
      /** The text was added to the cluster of `into`. The names of the files start at its folder. */
      readonly isAddition?: true;
      /** The name of the cluster, where the text has it. */
      readonly name?: string;
      /** What the text does not say and how to get it, and what else the reader should know. */
      readonly warnings: readonly string[];
      readonly page: ImportPage;
    };
