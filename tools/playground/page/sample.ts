import type { BaseLanguage } from '#core/base';

/** A file in the editor. */
export interface TextFile {
  /** From the folder of the cluster: `state/store.json`. */
  readonly name: string;
  readonly text: string;
}

/** A cluster to try: a folder of `samples`. */
export interface Sample {
  readonly name: string;
  readonly about: Readonly<Record<BaseLanguage, string>>;
  /** The first describes the cluster. */
  readonly files: readonly TextFile[];
}
