import type { Severity } from '../../../base/findings/finding';
import type { BaseLanguage } from '../../../base/messages/catalogues';
import type { Place } from '../../../base/text/tree/node';

/** What a `.regionwise.yaml` sets for the files of its folder and below. */
export interface FolderSettings {
  readonly ignore: readonly Ignore[];
  /** The lowest severity of a finding that makes a command exit with code 1. */
  readonly failOn?: Severity | 'never';
  /** The version to assume if no file states one, such as `v8.5.0` or `nightly`. */
  readonly clusterVersion?: string;
  readonly language?: BaseLanguage;
}

/** An entry that silences known findings. */
export interface Ignore {
  /** The code of the findings to silence, or a family of codes such as `labels/*`. */
  readonly code: string;
  readonly codeAt: Place;
  /** A pattern of paths, relative to the folder. If undefined, the entry applies to every file. */
  readonly path?: string;
  /** The last day on which the entry applies, such as `2027-06-30`. */
  readonly until?: { readonly date: string; readonly at: Place };
}
